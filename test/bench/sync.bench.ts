// Working together as users feel it, through the app's own window. What needs
// a network that can be cut runs in the laboratory (test/net/lab), and is left out, with the reason, where there is none.
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { type CutKind, cutAndHeal } from '../net/app/cuts.ts';
import { measureDocuments } from '../net/app/documents.ts';
import { findFaults, untilAllHave } from '../net/app/equal.ts';
import { attach, cameOf, makeFile, pressFetch } from '../net/app/files.ts';
import { watchGhost } from '../net/app/ghost.ts';
import { joinLarge, openLarge } from '../net/app/joining.ts';
import { measureKeys, quantile } from '../net/app/key-times.ts';
import type { Peer } from '../net/app/peer.ts';
import { floodRelay, topicOf } from '../net/app/signal-client.ts';
import { startTogether } from '../net/app/starts.ts';
import { measureTyping } from '../net/app/typing.ts';
import { HANG_MS, passTime, until } from '../net/app/until.ts';
import { type Meeting, openMeeting, openWorld } from '../net/app/world.ts';
import { PERFECT } from '../net/lab/lab.ts';
import { LAB_PROBLEM } from '../net/lab/problem.ts';

const TEN = ['A', 'B', 'C', 'D', 'E', 'F', 'G', 'H', 'I', 'J'];
const STARTS = [
  { size: 2, rounds: 50 },
  { size: 5, rounds: 20 },
  { size: 10, rounds: 5 },
];
const SIZES_MB = [1, 5, 20];
const CUTS: readonly (readonly [CutKind, number])[] = [
  ['off the net', 10],
  ['adapter down', 20],
  ['off the net', 45],
  ['off the net', 120],
];
const JUNK = 100_000;

/** Lost, doubled, different, or thrown: over all that follows. */
let faults: string[] = [];

export async function bench(): Promise<readonly BenchResult[]> {
  faults = [];
  const results: BenchResult[] = [];
  const parts = [benchStarts, benchTwo, benchTen, benchDocuments, benchJoining, benchRelay];
  if (LAB_PROBLEM === null) parts.push(benchLoss, benchFile, benchCuts, benchGhost, benchWake);
  else console.error(`Left out, no network laboratory here: cuts, ghost (${LAB_PROBLEM})`);
  for (const part of parts) {
    const figures = await part();
    for (const { name, value, unit } of figures) console.error(`  ${name}: ${value} ${unit}`);
    results.push(...figures);
  }
  for (const fault of faults) console.error(`  fault: ${fault}`);
  return [...results, figure('edits lost or doubled, errors: all of the above', faults.length, 'faults', 0)];
}

async function inMeeting(
  place: 'lab' | 'loopback',
  names: readonly string[],
  measure: (meeting: Meeting, peers: readonly Peer[]) => Promise<readonly BenchResult[]>,
): Promise<readonly BenchResult[]> {
  const meeting = await openMeeting(place, names);
  try {
    const results = await measure(meeting, meeting.peers);
    faults.push(...(await findFaults(meeting.peers, { within: 20_000 })));
    return results;
  } finally {
    await meeting.close();
  }
}

async function benchStarts(): Promise<readonly BenchResult[]> {
  const results: BenchResult[] = [];
  for (const { size, rounds } of STARTS) {
    const figures = await inMeeting('loopback', TEN.slice(0, size), async (meeting) => {
      const times = await startTogether(meeting, rounds, 8_000);
      const name = `${size} peers start at once, ${rounds} times`;
      return [
        figure(`${name}: not equal within 8 s`, times.filter((time) => time > 8_000).length, 'starts', 0),
        figure(`${name}: from the start to equal, p50`, quantile(times, 0.5), 'ms'),
        figure(`${name}: from the start to equal, slowest`, Math.max(...times), 'ms'),
      ];
    });
    results.push(...figures);
  }
  return results;
}

function benchTwo(): Promise<readonly BenchResult[]> {
  return inMeeting('loopback', TEN.slice(0, 2), async (_, peers) => {
    const [a, b] = peers as [Peer, Peer];
    const times = await measureKeys(a, [b], 300, 60);
    return [
      figure('key in one editor to text in the other, 2 peers, p50', quantile(times, 0.5), 'ms', 10),
      figure('key in one editor to text in the other, 2 peers, p95', quantile(times, 0.95), 'ms', 30),
    ];
  });
}

function benchTen(): Promise<readonly BenchResult[]> {
  return inMeeting('loopback', TEN, async (meeting, peers) => {
    const [writer, ...readers] = peers as [Peer, ...Peer[]];
    const times = await measureKeys(writer, readers, 200, 80);
    const one = await measureTyping(meeting, 1, 10_000);
    const three = await measureTyping(meeting, 3, 15_000);
    const idle = await measureTyping(meeting, 0, 10_000);
    return [
      figure('key in one editor to text in the others, 10 peers, p50', quantile(times, 0.5), 'ms'),
      figure('key in one editor to text in the others, 10 peers, p95', quantile(times, 0.95), 'ms', 50),
      figure('direct messages a keystroke, 10 peers, one typing', one.messages, 'messages', 12),
      figure('direct messages a keystroke, 10 peers, 3 typing', three.messages, 'messages', 12),
      figure('CPU of 10 app windows, 3 typing, of one core', three.cpu * 100, '%'),
      figure('CPU of 10 app windows, nobody typing, of one core', idle.cpu * 100, '%'),
    ];
  });
}

async function benchDocuments(): Promise<readonly BenchResult[]> {
  const ours = await measureDocuments('ours', 10, 3, 15_000);
  const stock = await measureDocuments('stock', 10, 3, 15_000);
  return [
    figure('CPU of 10 documents and their links, 3 typing, of one core', ours * 100, '%'),
    figure('the same with the transport that y-webrtc brings', stock * 100, '%'),
    // 35 % where stock took 86 %: the machine that the goal was set on.
    figure('ours, of what that takes', (ours / stock) * 100, '%', (35 / 86) * 100),
  ];
}

async function benchJoining(): Promise<readonly BenchResult[]> {
  const results: BenchResult[] = [];
  for (const megabytes of SIZES_MB) {
    const atOnce: number[] = [];
    for (let round = 0; round < 3; round += 1) {
      const world = await openWorld('loopback', TEN.slice(0, 2));
      try {
        const [host, guest] = world.peers as [Peer, Peer];
        const large = await openLarge(host, megabytes);
        atOnce.push(await joinLarge(host, guest, large, 60_000));
        faults.push(...(await findFaults([host, guest], { within: 20_000 })));
      } finally {
        await world.close();
      }
    }
    const joining = `joining ${megabytes} MB, from Join to all there, median`;
    results.push(figure(joining, quantile(atOnce, 0.5), 'ms'));
  }
  return results;
}

function benchRelay(): Promise<readonly BenchResult[]> {
  return inMeeting('loopback', TEN.slice(0, 2), async ({ relay, invite, item, add }) => {
    const from = performance.now();
    await floodRelay(relay.url, JUNK, topicOf(invite));
    const seconds = (performance.now() - from) / 1_000;
    const { status } = await fetch(new URL('health', relay.url));
    const late = await add('late');
    await late.join(invite, item);
    await until('the late one is live', 10_000, async () => (await late.status()).includes(' online'));
    return [
      figure(`relay harmed by ${JUNK} junk messages`, status === 200 ? 0 : 1, 'times', 0),
      figure('time of that junk', seconds, 's'),
    ];
  });
}

/** 40 ms there and up to 10 more, the same back; what a lost packet costs is its repetition in an ordered channel. */
function benchLoss(): Promise<readonly BenchResult[]> {
  return inMeeting('lab', TEN.slice(0, 2), async ({ lab }, peers) => {
    const [a, b] = peers as [Peer, Peer];
    await lab?.router.set({ delayMs: 40, jitterMs: 10, loss: 0.05 });
    const times = await measureKeys(a, [b], 300, 60);
    await lab?.router.set(PERFECT);
    return [
      figure('key over 40 ms of line that loses 5 %, p50', quantile(times, 0.5), 'ms'),
      figure('key over 40 ms of line that loses 5 %, p95', quantile(times, 0.95), 'ms', 400),
    ];
  });
}

/** Keys from A to B over 20 ms of line, alone and beside a file that goes the same way. */
function benchFile(): Promise<readonly BenchResult[]> {
  return inMeeting('lab', TEN.slice(0, 2), async ({ lab }, peers) => {
    const [a, b] = peers as [Peer, Peer];
    const file = makeFile('Slides.pdf', 50_000_000);
    try {
      await attach(a, file);
      await lab?.router.set({ delayMs: 20 });
      const alone = quantile(await measureKeys(a, [b], 80, 50), 0.95);
      const from = performance.now();
      await pressFetch(b, file);
      const came = () => cameOf(b, file);
      await until('the file comes', 20_000, async () => ((await came()) ?? 0) > 0);
      const beside = quantile(await measureKeys(a, [b], 80, 50), 0.95);
      if ((await came()) === null) faults.push('the file had come before the last key');
      await until('the file is there', 120_000, async () => (await came()) === null);
      const seconds = (performance.now() - from) / 1_000;
      await lab?.router.set(PERFECT);
      return [
        figure('key over 20 ms of line, p95', alone, 'ms'),
        figure('key beside a file of 50 MB, p95', beside, 'ms'),
        figure('the same, of what it takes alone', beside / alone, 'times', 2),
        figure('50 MB over 20 ms of line', 50 / seconds, 'MB/s'),
      ];
    } finally {
      file.remove();
    }
  });
}

function benchCuts(): Promise<readonly BenchResult[]> {
  return inMeeting('lab', TEN.slice(0, 2), async (meeting, peers) => {
    const results: BenchResult[] = [];
    for (const [kind, seconds] of CUTS) {
      await until('both are live', 20_000, async () =>
        (await Promise.all(peers.map((peer) => peer.status()))).every((words) => words.includes(' online')),
      );
      const { noticedMs, equalMs } = await cutAndHeal(meeting, kind, seconds, 120_000);
      const noticed = Math.max(...noticedMs.map((time) => time ?? Number.POSITIVE_INFINITY));
      results.push(
        figure(`cut of ${seconds} s, ${kind}: in the status of both`, noticed, 'ms', 4_000),
        figure(`cut of ${seconds} s, ${kind}: equal again`, equalMs, 'ms', 2_500),
      );
    }
    return results;
  });
}

async function benchGhost(): Promise<readonly BenchResult[]> {
  return inMeeting('lab', TEN.slice(0, 2), async ({ item }, peers) => {
    const [a, b] = peers as [Peer, Peer];
    b.computer?.signal('SIGKILL', '--type=renderer');
    const { greyMs, goneMs } = await watchGhost(a, b);
    await b.restart(item);
    return [
      figure('ghost of a crashed peer: grey', greyMs, 'ms', 5_000),
      figure('ghost of a crashed peer: gone', goneMs, 'ms', 15_000),
    ];
  });
}

function benchWake(): Promise<readonly BenchResult[]> {
  return inMeeting('lab', TEN.slice(0, 2), async (_, peers) => {
    const [a, b] = peers as [Peer, Peer];
    b.computer?.signal('SIGSTOP');
    await Promise.all([a.type(3), passTime(12_000)]);
    b.computer?.signal('SIGCONT');
    const wokeAt = Date.now();
    const equalAt = await untilAllHave(peers, a.words, HANG_MS);
    return [figure('after 12 s of sleep: equal again', equalAt - wokeAt, 'ms', 5_000)];
  });
}
