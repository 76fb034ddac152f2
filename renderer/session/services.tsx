// What every part of the page may ask for, made once in main.tsx and handed down: the library, the program around the
// page, the clock, fresh ids, and who sits here.

import type { ReactNode } from 'react';
import type { ZoneChoice } from '../../shared/domain/calendar/time-format.ts';
import type { NewId } from '../../shared/domain/ids.ts';
import type { Instant, TimeZone } from '../../shared/domain/time.ts';
import type { Host } from '../platform/host.ts';
import type { Library } from '../storage/library.ts';
import { createRequiredContext } from '../stores/required-context.ts';
import type { RelayService } from './access/relay-service.ts';
import type { Identity } from './identity.ts';
import type { Backups } from './library/backups.ts';

/** Who sits here. `name` is '' until they gave one. */
export interface Me extends Identity {
  readonly name: string;
}

export interface Services {
  readonly library: Library;
  readonly host: Host;
  /** Only in the desktop app. */
  readonly backups?: Backups | undefined;
  /** Without it, meetings sync over direct links only. */
  readonly relays?: RelayService | undefined;
  readonly newId: NewId;
  readonly now: () => Instant;
  /** The zone of the person at this computer. */
  readonly ownZone: TimeZone;
  /** Whose zone they see meetings in. With `ownZone` it makes the `Reader` that `timeFormat` takes. */
  readonly zoneChoice: ZoneChoice;
  /** Holds for all windows, and is remembered. */
  readonly chooseZone: (choice: ZoneChoice) => void;
  readonly me: Me;
  /** Sets their name, as Settings does. */
  readonly chooseName: (name: string) => void;
  /** Whether this person wants lines offered to be made decisions and action items. */
  readonly suggests: boolean;
}

export const [ServicesContext, useServices] = createRequiredContext<Services>('ServicesContext');

export function ServicesProvider(props: { readonly services: Services; readonly children: ReactNode }) {
  return <ServicesContext value={props.services}>{props.children}</ServicesContext>;
}
