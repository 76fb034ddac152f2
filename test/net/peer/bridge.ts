// Lets the test reach a port from a laboratory's computer. Arguments: UNIX_SOCKET PORT [HOST].
import { connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';

const [path, port, host = '127.0.0.1'] = process.argv.slice(2);
createServer((socket) => {
  pipeline(socket, connect({ host, port: Number(port), noDelay: true }), socket, () => {});
}).listen(path, () => console.log('{}'));
