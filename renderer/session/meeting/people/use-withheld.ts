import type { ItemId } from '../../../../shared/domain/ids.ts';
import { registerStoreOf } from '../../library/register-store.ts';
import { useServices } from '../../services.tsx';
import { useRunnerValue } from '../run/use-runners.ts';
import { readWithheld } from './guests.ts';

/** The confidential items that this page does not show by itself, because its user is a guest here or elsewhere in the series. */
export function useWithheld(): readonly ItemId[] {
  return useRunnerValue(readWithheld, registerStoreOf(useServices().library));
}
