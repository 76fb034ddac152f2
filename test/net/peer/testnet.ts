// A private peer-to-peer network, run on a computer of the laboratory. Its first node has no bootstrap nodes at all.
// @ts-expect-error hyperdht has no type declarations.
import HyperDht from 'hyperdht';

const [address = ''] = process.argv.slice(2);
const PORT = 49_000;
const bootstrap = `${address}:${PORT}`;
await HyperDht.bootstrapper(PORT, address, { bootstrap: [] }).fullyBootstrapped();
for (let n = 1; n <= 6; n += 1) {
  await new HyperDht({
    bootstrap: [bootstrap],
    port: PORT + 10 * n,
    ephemeral: false,
    firewalled: false,
  }).fullyBootstrapped();
}
console.log(JSON.stringify({ bootstrap }));
