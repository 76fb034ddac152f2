// Writes a megabyte to the relay at an address and reads it back. With `once`, gives up after one failed attempt.
// With `alert` it does so too, writes a twentieth, and is as impatient as an open meeting.
import { connectTo, join, newRoom } from '../../relay/support/members.ts';

function finish(outcome: string): never {
  console.log(JSON.stringify({ outcome }));
  process.exit(0);
}

const [address = '', mode] = process.argv.slice(2);
const client = connectTo(address);
if (mode === 'alert') client.keepAlert();
if (mode) setInterval(() => client.status.state === 'offline' && finish('refused'), 20);
const member = await join(client, newRoom());
const text = '0123456789'.repeat(mode === 'alert' ? 5_000 : 100_000);
await member.write(text);
finish(member.texts[0] === text ? 'stored' : 'lost');
