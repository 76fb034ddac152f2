// Hocuspocus with its defaults: documents in memory, no authentication. Reports its port as the relay does.
import { Server } from '@hocuspocus/server';

const server = new Server({ address: '127.0.0.1', port: 0, quiet: true });
await server.listen();
console.log(JSON.stringify({ listening: server.address.port }));
