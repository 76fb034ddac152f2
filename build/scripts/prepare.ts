// npm's `prepare` hook: `npm pack` and an install from a git URL both ship the built app.
import { ensureBuild } from './build-app.ts';

await ensureBuild();
