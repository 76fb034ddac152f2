// The modules that make up an app's relay transport and a relay. A test may replace one for one app.

import * as Y from 'yjs';
import { LIMITS } from '../../../../electron/relay/limits.ts';
import { openSqliteStore } from '../../../../electron/relay/store/sqlite.ts';
import { createSyncHub } from '../../../../electron/relay/sync/hub.ts';
import { createCoverage } from '../../../../renderer/sync/relay/coverage.ts';
import { readLog } from '../../../../renderer/sync/relay/log-reader.ts';
import { writeLog } from '../../../../renderer/sync/relay/log-writer.ts';
import { openRoomLog } from '../../../../renderer/sync/relay/room-log.ts';
import { eraseDeletedText } from '../../../../shared/doc/erase.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import { createRelayClient } from '../../../../shared/relay/client.ts';
import { createScene, type } from '../../../shared/doc/peers.ts';
import { splice, wordsOf } from '../../../shared/text/edit.ts';

export const TODAY = {
  ...{ Y, LIMITS, openSqliteStore, createSyncHub, createRelayClient },
  ...{ createCoverage, readLog, writeLog, openRoomLog },
  ...{ eraseDeletedText, itemText, createScene, type, splice, wordsOf },
};

export type Build = typeof TODAY;
