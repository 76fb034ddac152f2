// Writes a megabyte to the relay at an address and reads it back. With `once`, gives up after one failed attempt.
import { connectTo, join, newRoom } from '../../relay/support/members.ts';

function finish(outcome: string): never {
  console.log(JSON.stringify({ outcome }));
  process.exit(0);
}

const [address = '', once] = process.argv.slice(2);
const client = connectTo(address);
if (once) setInterval(() => client.status.state === 'offline' && finish('refused'), 20);
const member = await join(client, newRoom());
const text = '0123456789'.repeat(100_000);
await member.write(text);
finish(member.texts[0] === text ? 'stored' : 'lost');
