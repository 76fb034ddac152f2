// `npm start`: builds the app if the sources changed, then opens it.
import { ensureBuild } from './build-app.ts';

await ensureBuild();
await import('./open-app.ts');
