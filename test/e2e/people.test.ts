// Joining by name, in real browsers around one relay.
import { expect, onTestFinished, test } from 'vitest';
import { axeViolations } from './support/axe.ts';
import { inviteLink, minutesOf, openView } from './support/meeting.ts';
import { button, join, serveOverHttps, startMember, write } from './support/team.ts';

test('a newcomer attends, types before answering, and takes over "@sam"', async () => {
  const served = await serveOverHttps();
  const apps = await Promise.all([startMember(served), startMember(served)]);
  onTestFinished(async () => {
    await Promise.all(apps.map((app) => app.close()));
    await served.close();
  });
  const host = await apps[0].open();
  await host
    .getByRole('button', { name: /^Start now/ })
    .first()
    .click();
  await write(host, 'a: @sam book the room\n');
  const link = await inviteLink(host);

  const sam = await apps[1].open(new URL(link).hash);
  await join(sam, 'Sam Lee');
  await write(sam, 'Hello');
  const question = sam.getByRole('region', { name: 'Which of these are you?' });
  await question.getByRole('button', { name: /^Sam\b/ }).waitFor();
  await sam.keyboard.type(' all');
  await minutesOf(host).getByText('Hello all').waitFor();
  expect(await axeViolations(sam)).toEqual([]);
  await button(sam, 'Confirm').click();
  await question.waitFor({ state: 'detached' });
  await minutesOf(host)
    .getByRole('group', { name: /Sam Lee/ })
    .waitFor();
  await openView(host, 'Plan');
  await host.getByText('1 attending').waitFor();
  expect(await host.getByRole('region', { name: 'Which of these are you?' }).count()).toBe(0);
});
