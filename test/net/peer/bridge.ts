// Lets the test reach a port on the loopback of a laboratory's computer. Arguments: UNIX_SOCKET PORT.
import { connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';

const [path, port] = process.argv.slice(2);
createServer((socket) => {
  pipeline(socket, connect({ host: '127.0.0.1', port: Number(port), noDelay: true }), socket, () => {});
}).listen(path, () => console.log('{}'));
