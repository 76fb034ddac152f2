// Reads the address that the page was opened with, after mending an invite link that was encoded on its way.

import { repairFragment } from '../../../shared/invite/encoded-link.ts';
import { readJoinPath } from './paths.ts';

const repaired = repairFragment(location.hash);
if (repaired) history.replaceState(null, '', repaired);

export const isOpenedByInvite: boolean = readJoinPath(location.hash.slice(1)) !== null;
