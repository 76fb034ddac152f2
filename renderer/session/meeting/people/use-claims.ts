import { useEffect, useState } from 'react';
import { claimsOf, readClaims } from '../../../../shared/doc/people/read-claims.ts';
import type { Claims } from '../../../../shared/domain/people/claim.ts';
import { useOpenMeeting } from '../meeting-context.tsx';

/** Which person each user is in the open meeting. */
export function useClaims(): Claims {
  const { doc } = useOpenMeeting();
  const [claims, setClaims] = useState(() => readClaims(doc));
  useEffect(() => {
    const read = (): void => setClaims(readClaims(doc));
    read();
    claimsOf(doc).observe(read);
    return () => claimsOf(doc).unobserve(read);
  }, [doc]);
  return claims;
}
