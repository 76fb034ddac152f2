import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { mergeConfig, type Plugin } from 'vite';
import relay from './vite.relay.config.ts';

const TARGETS = ['linux', 'darwin', 'win32'].flatMap((system) => [`${system}-x64`, `${system}-arm64`]);

/** hyperdht's two addons look for their binaries in node_modules, which the package lacks. They go beside the bundle. */
const nativeAddons: Plugin = {
  name: 'native-addons',
  load(id) {
    const name = /(udx-native|sodium-native)[\\/]binding\.js$/.exec(id)?.[1];
    if (!name) return null;
    for (const target of TARGETS) {
      const source = readFileSync(join(dirname(id), 'prebuilds', target, `${name}.node`));
      this.emitFile({ type: 'asset', fileName: `native/${target}/${name}.node`, source });
    }
    return `module.exports = require(['./native', process.platform + '-' + process.arch, '${name}.node'].join('/'));`;
  },
};

/** The desktop app's peer-to-peer process, bundled like the relay. */
export default mergeConfig(relay, {
  plugins: [nativeAddons],
  build: {
    ssrEmitAssets: true,
    ssr: 'electron/peer/main.ts',
    rolldownOptions: { output: { entryFileNames: 'peer.js' } },
  },
});
