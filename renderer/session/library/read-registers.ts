import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import type { Library } from '../../storage/library.ts';

/** The registers of all meetings of this computer as they are now, the latest first. */
export function readRegisters(library: Library): Promise<readonly MeetingRegister[]> {
  return new Promise((resolve) => {
    const off = library.watchRegisters(({ registers }) => {
      resolve(registers);
      off();
    });
  });
}
