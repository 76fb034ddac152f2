import { afterAll } from 'vitest';
import { openSqliteStore } from '../../electron/relay/store/sqlite.ts';
import { conformanceTests } from './support/conformance.ts';
import { removeTemporaryDatabases, temporaryDatabase } from './support/temporary.ts';

afterAll(removeTemporaryDatabases);
conformanceTests(async () => [openSqliteStore(temporaryDatabase())]);
