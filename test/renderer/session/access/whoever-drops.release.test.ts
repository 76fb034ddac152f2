// Three to six desktop apps without a server drop, restart, join and are removed at random, on real documents, storage and
// relays. QUORUM_STEPS is the number of events, and QUORUM_SEED the seed.

import * as prng from 'lib0/prng';
import { beforeEach, expect, test } from 'vitest';
import { addDays } from '../../../../shared/domain/calendar/zones.ts';
import { date } from '../series/desk.ts';
import { testPage } from '../test-session.ts';
import { type Desktop, keysHeldBy, startInternetTeam } from './desktops.ts';
import { plan } from './weekly-team.ts';

const STEPS = Number(process.env.QUORUM_STEPS ?? 6);
const SEED = Number(process.env.QUORUM_SEED ?? 1);
const EVENTS = ['cut', 'plan', 'remove', 'cut', 'join', 'restart', 'cut', 'open'] as const;

beforeEach(() => void testPage());

test(`${STEPS} events: all who reach each other converge, and the removed get nothing new`, {
  timeout: 90_000 * (STEPS + 2),
}, async () => {
  const random = prng.create(SEED);
  const pick = <T>(list: readonly T[]) => prng.oneOf(random, [...list]);
  const started = await startInternetTeam(...['Ben', 'Cem', 'Dora', 'Eli', 'Fay'].slice(0, 2 + (SEED % 4)));
  const { internet, id, seriesId, invite, remove } = started;
  const [ana] = started.team;
  let team: Desktop[] = [...started.team];
  const meetings = [id];
  const story: string[] = [];
  /** What each member must know by now: other members' names, removals, meetings, and words as `meeting word`. */
  const facts = new Map(team.map((member) => [member, new Set([id, ...team.map(({ name }) => name)])]));
  const factsOf = (member: Desktop) => facts.get(member) as Set<string>;
  const removals: { name: string; keys: Awaited<ReturnType<typeof keysHeldBy>>; secrets: string[] }[] = [];
  const seriesKeyOf = async ({ device }: Desktop) => (await device.room(id))?.invite.series?.secret.join();
  const seriesKeys = [await seriesKeyOf(ana)];

  async function write(
    member: Desktop,
    word: string,
    meeting = pick(meetings.filter((each) => factsOf(member).has(each))),
  ) {
    const heard = seriesKeys.indexOf(await seriesKeyOf(member));
    for (const { secrets } of removals.slice(0, heard)) secrets.push(word);
    await member.device.write(meeting, word);
    factsOf(member).add(`${meeting} ${word}`);
  }

  async function lacking(member: Desktop) {
    const has = new Set<string>((await member.device.room(id))?.members?.map(({ name }) => name));
    const heard = seriesKeys.indexOf(await seriesKeyOf(member));
    for (const [at, { name }] of removals.entries()) has.add(name).add(at < heard ? `without ${name}` : '');
    for (const meeting of meetings)
      for (const word of (await member.device.words(meeting))?.split(' ') ?? [])
        has.add(meeting).add(`${meeting} ${word}`);
    return [...factsOf(member)].flatMap((fact) => (has.has(fact) ? [] : `${member.name} lacks ${fact}`));
  }

  async function settle() {
    for (const _ of team)
      for (const a of team)
        for (const b of team)
          if (internet.reaches(a.name, b.name) && (factsOf(a).has(b.name) || factsOf(b).has(a.name)))
            for (const fact of factsOf(a)) factsOf(b).add(fact);
    await expect
      .poll(async () => (await Promise.all(team.map(lacking))).flat(), {
        timeout: 55_000,
        interval: 500,
        message: story.join('; '),
      })
      .toEqual([]);
  }

  for (let step = 0; step < STEPS; step += 1) {
    // The default seed begins with the hardest case: a meeting is planned while the owner is away and removes somebody.
    const scripted = SEED === 1 && EVENTS[step];
    const event = scripted || pick(EVENTS);
    const [actor, other] = [pick(team.slice(scripted ? 1 : 0)), pick(team.slice(1))];
    if (event === 'cut') {
      const names = [...facts.keys()].map(({ name }) => name);
      const pairs = names.flatMap((a) =>
        names.flatMap((b) => (a < b && prng.real53(random) < 0.3 ? `${a} ${b}` : [])),
      );
      const cuts = scripted && step === 0 ? ['Ana'] : [...pairs, pick(['Ana', other.name, ''])];
      story.push(`cut ${cuts}`);
      internet.cut(...cuts);
    } else if (event === 'restart') {
      const wipes = prng.bool(random);
      story.push(`${actor.name} restarts${wipes ? ' with an empty stand-in' : ''}`);
      await actor.restart(wipes);
    } else if (event === 'open') {
      story.push(`${actor.name} opens the meeting`);
      await actor.device.open(id);
    } else if (event === 'plan') {
      const meeting = await plan(actor.device, seriesId, addDays(date('2030-01-08'), 7 * step));
      story.push(`${actor.name} plans ${meeting}`);
      meetings.push(meeting);
      factsOf(actor).add(meeting);
    } else if (event === 'join') {
      // A link from before a removal no longer works.
      if (
        team.length >= 6 ||
        !internet.reaches(actor.name, 'New') ||
        (await seriesKeyOf(actor)) !== seriesKeys.at(-1)
      )
        continue;
      story.push(`${actor.name} invites New${step}`);
      const guest = await invite(actor, await internet.start(`New${step}`));
      facts.set(guest, new Set([guest.name, actor.name, id]));
      team.push(guest);
    } else {
      // Somebody of whom the owner has not heard gets no new keys.
      if (team.length <= 3 || !team.every(({ name }) => factsOf(ana).has(name))) continue;
      story.push(`Ana removes ${other.name}`);
      const [own, current] = [await keysHeldBy(other), await keysHeldBy(ana)];
      await remove(ana, other);
      removals.push({ name: other.name, keys: (ids) => [...own(ids), ...current(ids)], secrets: [] });
      seriesKeys.push(await seriesKeyOf(ana));
      factsOf(ana).add(`without ${other.name}`);
      team = team.filter((member) => member !== other);
    }
    for (const member of team) await write(member, `${member.name}-${step}-wrote`);
    await settle();
  }
  story.push('all return');
  internet.cut();
  await settle();
  for (const [at, meeting] of meetings.entries()) await write(pick(team), `last-${at}-word`, meeting);
  await settle();
  for (const { keys, secrets } of removals) {
    const overheard = internet.overheard(keys(meetings));
    expect(overheard).toContain('createdAt');
    expect(
      secrets.filter((word) => overheard.includes(word)),
      story.join('; '),
    ).toEqual([]);
  }
});
