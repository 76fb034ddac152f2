import { t } from '../../../shared/i18n/translate.ts';
import { hasLooseNumbers } from '../../session/library/exports/fix-numbers.ts';
import { useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { Strip } from '../../ui/strip.tsx';
import type { Outgoing } from './outgoing.ts';

/** A viewer cannot store the numbers that they hand on. */
export function LooseNumbers({ outgoing }: { readonly outgoing: Outgoing }) {
  return (
    useReadOnly() &&
    outgoing.numbered.some(hasLooseNumbers) && (
      <Strip tone="warn" boxed>
        {t('publish.numbersLoose')}
      </Strip>
    )
  );
}
