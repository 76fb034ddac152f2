import { useEffect, useEffectEvent } from 'react';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { redactLines } from '../../../../shared/publish/redact-rows.ts';
import { useFixNumbers } from '../../../session/meeting/use-fix-numbers.ts';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { onPrint } from '../../../ui/printing.ts';

export interface SentRow {
  readonly confidential?: boolean;
  readonly of: MeetingRegister;
  readonly origin?: { readonly of: MeetingRegister };
}

/** Gives the rows of a table that may leave the app, and fixes their numbers. Printing fixes them too. */
export function useSentRows<Row extends SentRow>(rows: () => readonly Row[]): () => readonly Row[] {
  const fix = useFixNumbers(useToasts().show);
  const send = (): readonly Row[] => {
    const sent = redactLines(rows());
    fix(sent.flatMap(({ of, origin }) => [of, origin?.of ?? of]));
    return sent;
  };
  const print = useEffectEvent(send);
  useEffect(
    () =>
      onPrint(() => {
        print();
        return () => {};
      }),
    [],
  );
  return send;
}
