import { build, type InlineConfig, mergeConfig } from 'vite';

/** On a slow machine, the bundler would advise on its plugins' speed. */
const WITHOUT_TIMINGS = { rolldownOptions: { checks: { pluginTimings: false } } };

/**
 * Runs Vite's build, and restores `NODE_ENV` afterwards. Vite leaves it at `production`, so tests that
 * follow a build would load another React than those that do not, and npm would omit the build tools.
 */
export async function buildForProduction(config: InlineConfig): ReturnType<typeof build> {
  const before = process.env.NODE_ENV;
  process.env.NODE_ENV = 'production';
  try {
    return await build(mergeConfig({ build: WITHOUT_TIMINGS, worker: WITHOUT_TIMINGS }, config));
  } finally {
    if (before === undefined) delete process.env.NODE_ENV;
    else process.env.NODE_ENV = before;
  }
}
