import { useEffect, useEffectEvent } from 'react';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import type { Public } from '../../../../shared/publish/gate/public.ts';
import { redactLines } from '../../../../shared/publish/gate/rows.ts';
import { useRegisters } from '../../../session/library/use-registers.ts';
import { useFixNumbers } from '../../../session/meeting/use-fix-numbers.ts';
import { onPrint } from '../../../stores/printing.ts';
import { useToasts } from '../../../ui/overlays/toast.tsx';

export interface SentRow {
  readonly confidential?: boolean;
  readonly of: MeetingRegister;
  readonly origin?: { readonly of: MeetingRegister };
}

/** Gives the rows of a table that may leave the app, and fixes their numbers. Printing fixes them too. */
export function useSentRows<Row extends SentRow>(rows: () => readonly Row[]): () => Public<readonly Row[]> {
  const fix = useFixNumbers(useToasts().show);
  const meetings = useRegisters()?.registers ?? [];
  const send = (): Public<readonly Row[]> => {
    const sent = redactLines(rows(), meetings);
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
