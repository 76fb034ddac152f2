// Invented invitations in the layouts of four services. Every secret contains 77 or ZZ.

import { describe, expect, test } from 'vitest';
import { callWays, readPaste } from '../../../renderer/features/plan/paste/read-paste.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { withoutAccess } from '../../../shared/publish/without-access.ts';
import type { RichInline } from '../../../shared/text/rich-text.ts';
import { day, emptyRecord, item } from '../publish/sample-record.ts';
import { importDocument, summaryOf } from './documents.ts';
import { importOptions } from './import-fixture.ts';

const SECRET = /77|ZZ/;
const BARE = 'https://teams.microsoft.com/meet/111222333';
const TEAMS = `${BARE}?p=ZZkey`;
const NAMED = '[Microsoft Teams]';
const ZOOM = 'https://us02web.zoom.us/j/81112223334?pwd=ZZkey.1';
const MEET = 'https://meet.google.com/aaa-bbbb-ccc';
const WEBEX = 'https://oak.webex.com/oak/j.php?MTID=mZZ';
const RULE = '_'.repeat(80);
const safe = (link: string): string =>
  `https://eur01.safelinks.protection.outlook.com/?url=${encodeURIComponent(link)}&data=05%7C02&reserved=0`;

const CALLS = [
  [
    'Teams in Portuguese',
    TEAMS,
    `${RULE}\nMicrosoft Teams Precisa de ajuda?<https://aka.ms/JoinTeamsMeeting?omkt=pt-BR>\nIngressar agora<${safe(TEAMS)}>\nID da Reunião: 277 456 789 012\nSenha: ab1cd2ZZ\n________\nDiscar por telefone\n+55 11 5550-0177,,123456778# Brasil\nID da conferência: 123 456 778#\nOpções<https://teams.microsoft.com/meetingOptions/?threadId=ZZ>\n${RULE}`,
  ],
  [
    'Teams in French',
    TEAMS,
    `${RULE}\nRéunion Microsoft Teams\nParticipez sur votre ordinateur\nCliquez ici<${TEAMS}>\nID de la réunion\u00a0: 277 456 789 012\nCode secret\u00a0: aZZbcd\n${RULE}`,
  ],
  [
    'Teams in Japanese',
    TEAMS,
    `Microsoft Teams 会議\n参加する: ${TEAMS}\n会議 ID：277 456 789 012 34\nパスコード：xZZyzw`,
  ],
  [
    'Teams in Spanish, copied without its links',
    undefined,
    `Microsoft Teams ¿Necesita ayuda?\nUnirse ahora\nId. de reunión: 277 456 789 012\nCódigo de acceso: aZZbcd\nPara organizadores: Opciones | Restablecer`,
  ],
  [
    'Zoom in Polish',
    ZOOM,
    `Dołącz do spotkania Zoom\n${ZOOM}\n\nIdentyfikator spotkania: 877 1222 3334\nKod dostępu: 4770\n\n---\n\nJednym dotknięciem\n+48225550177,,87712223334#,,,,*4770# Polska\n\nWybierz numer\n• +48 22 555 0177 Polska\n• +48 22 555 0277 Polska\n\nZnajdź numer: https://us02web.zoom.us/u/abc`,
  ],
  [
    'Meet in Italian',
    MEET,
    `-::~:~::-\nPartecipa con Google Meet: ${MEET}\nOppure digita: \u202a(IT) +39 02 5550 0177\u202c PIN: \u202a123 456 778\u202c#\nAltri numeri: https://tel.meet/aaa-bbbb-ccc?pin=1277\n\nNon modificare questa sezione.\n-::~:~::-`,
  ],
  [
    'Webex in Dutch',
    WEBEX,
    `Deelnemen via de koppeling\n${WEBEX}\n\nDeelnemen met nummer\nVergaderingnummer (toegangscode): 2771 234 5678\nWachtwoord: pZZword (1277345 vanaf telefoons)\n\nVia een videosysteem\nKies 27712345678@oak.webex.com\nU kunt ook 192.0.2.1 kiezen.`,
  ],
] as const;

const AGENDA = 'Agenda\n1. Reserves\n2. Grants';
const html = (text: string, between: string): string =>
  text.replace(/^(.*)<(http.*)>/gm, '<a href="$2">$1</a>').replaceAll('\n', between);
const event = (text: string): string =>
  `BEGIN:VCALENDAR\nBEGIN:VEVENT\nSUMMARY:Budget\nDTSTART:20270112T190000Z\nDESCRIPTION:${text.replaceAll('\n', '\\n')}\nEND:VEVENT\nEND:VCALENDAR`;
const FILES: Record<string, (text: string) => string> = {
  'plain.ics': event,
  'html.ics': (text) => event(html(text, '<br>')),
  'mail.txt': (text) => `Budget\n\n${text}`,
  'mail.md': (text) => `# Budget\n\n${text}`,
  'mail.eml': (text) =>
    `MIME-Version: 1.0\nContent-Type: text/html; charset=utf-8\n\n<h1>Budget</h1><div>${html(text, '</div><div>')}</div>`,
};

const words = (text: string): RichInline[] => [{ type: 'text', text }];
function exported(...lines: readonly RichInline[][]) {
  const content = lines.map((line) => ({ type: 'paragraph' as const, content: line }));
  const days = [day('d', '2027-01-12', [{ ...item('a'), minutes: { type: 'doc', content } }])];
  return agendaItems(withoutAccess(emptyRecord({ days })).days).map(({ minutes }) => minutes);
}
const printed = (text: string): string => plainText(exported(...text.split(/\n+/).map(words)));

describe.each(CALLS)('%s', (_, link, call) => {
  const texts = [`${AGENDA}\n\n${call}`, `${call}\n\n${AGENDA}`];

  test.each(Object.entries(FILES))('becomes the call of %s', async (name, write) => {
    for (const text of texts) {
      const read = await importDocument(name, write(text));
      const { days, logistics } = read.record;
      expect(summaryOf(read).items).toEqual(['Reserves', 'Grants']);
      expect(plainText(agendaItems(days).flatMap(({ prep, minutes }) => [prep, minutes]))).toBe('');
      expect(logistics.map(({ kind }) => kind)).toEqual(link ? ['link', 'phone'] : ['phone']);
      expect(logistics.find(({ kind }) => kind === 'link')?.value).toBe(link);
      expect(JSON.stringify(logistics)).toMatch(SECRET);
      expect(JSON.stringify(withoutAccess(read.record).logistics)).not.toMatch(SECRET);
    }
  });

  test('gives no items when it is pasted into Plan', () => {
    for (const text of [...texts, call]) {
      const read = readPaste(text, {
        ...importOptions(),
        people: [],
        aliases: new Map(),
        date: '2027-01-12' as CalendarDate,
      });
      if (!read.ok) throw new Error(read.error);
      expect(agendaItems(read.value.days).map(({ title }) => title)).toEqual(
        text === call ? [] : ['Reserves', 'Grants'],
      );
      expect(callWays(read.value.call, '').at(-2)?.value).toBe(link);
    }
  });

  test('loses its codes when it is pasted into the minutes', () => {
    const after = 'Invoice: 482913\nRing the roofer on +44 20 7946 0123.';
    expect(printed(`${call}\nWe went on.\n${after}`)).toContain(after);
    expect(printed(call)).not.toMatch(SECRET);
    expect(plainText(exported(words(call)))).not.toMatch(SECRET);
  });
});

test.each([
  [`We met on ${TEAMS}, as usual.`, `We met on ${NAMED}, as usual.`],
  [`(See ${safe(safe(TEAMS))}.)`, `(See ${NAMED}.)`],
  [`https://urldefense.com/v3/__${TEAMS}__;!!abc$`, NAMED],
  [`${TEAMS}で会議`, `${NAMED}で会議`],
  ['https://video.example.org/Oak?jwt=ZZ.a.b', 'https://video.example.org/Oak'],
  ['https://whereby.com/oak?roomKey=ZZ', '[Whereby]'],
  ['https://join.example.org/oak?pw=ZZ&accessCode=77&lang=en', 'https://join.example.org/oak?lang=en'],
  ['Use teams.live.com/meet/123?p=ZZ!', `Use ${NAMED}!`],
  [safe('https://example.org/room?pwd=ZZ'), 'https://example.org/room'],
  [`${MEET}\nID: 123 456 789\nKod: 789`, '[Google Meet]\nID: […]\nKod: […]'],
  ['Enter the passcode if asked: 482913', 'Enter the passcode if asked: […]'],
  ['Senha: ab1cd2EF', 'Senha: […]'],
  ['https://signal.link/call/#key=ZZ-a', '[Signal]'],
  ['https://video.example.org/Oak#a=0&e2eekey=ZZ', '[video.example.org]'],
  ...['Zugangscode: ', 'Access code: ', 'Host key: ', 'Clave de organizador: ', 'Code d’accès : '].map(
    (label) => [`${label}482913`, `${label}[…]`],
  ),
  ['Das Passwort lautet 482913.', 'Das Passwort lautet […].'],
  ['The password is oak42 today', 'The password is […] today'],
  ...[
    ...['Senha: ', 'Senha da reunião: ', 'Meeting password: ', 'Mot de passe : ', 'Wachtwoordcode: '],
    ...['Kod dostępu: ', 'Lösenord: ', 'Код доступа: ', 'パスコード：', '会议密码：', '암호: '],
  ].map((label) => [`We met on ${MEET}.\n${label}banana`, `We met on [Google Meet].\n${label}[…]`]),
  ['Meeting password: banana', 'Meeting password: […]'],
  ...['ab#9Xk27q', 'Tiger#2027', 'sun4.Flower9', 'grün&42?', 'a(b)c/D'].flatMap((code) =>
    ['Password: ', 'Passcode: ', 'The wifi is back. Password: ', `${MEET}\nPasscode: `].map((label) => [
      label + code,
      `${label.replace(MEET, '[Google Meet]')}[…]`,
    ]),
  ),
  ['Passcode: 123 456#', 'Passcode: […]'],
  ['PIN: 1234-5678', 'PIN: […]'],
  ['The passcode is Xy7?pq2.', 'The passcode is […].'],
  ['Password: banana', 'Password: […]'],
  ['Password: xKqZZw', 'Password: […]'],
  ['Reunião do Microsoft Teams\nSenha: banana', 'Reunião do Microsoft Teams\nSenha: […]'],
  ['Use a senha: ab1cd2EF, por favor', 'Use a senha: […], por favor'],
  ['Wachtwoord: oak-tree (1277345 vanaf telefoons)', 'Wachtwoord: […] ([…] vanaf telefoons)'],
  [`${TEAMS} (Hasło: 482913)\nAnn typed 482913 twice.`, `${NAMED} (Hasło: […])\nAnn typed […] twice.`],
  [`${TEAMS}\nPassword: oak-tree\nThe oak-tree stays.`, `${NAMED}\nPassword: […]\nThe oak-tree stays.`],
])('%j is exported as %j', (text, expected) => {
  expect(printed(text)).toBe(expected);
});

test('a secret is found in a link’s target and across styles', () => {
  const bold = (text: string): RichInline => ({ type: 'text', text, marks: [{ type: 'bold' }] });
  const minutes = exported(
    [{ type: 'text', text: 'Liity', marks: [{ type: 'link', attrs: { href: safe(TEAMS) } }] }],
    [...words('Tunnuskoodi: '), bold('127734')],
    [...words(`Or ${BARE}?p=`), bold('ZZ'), ...words(' today')],
  );
  expect(plainText(minutes)).toBe(`Liity\nTunnuskoodi: […]\nOr ${NAMED} today`);
  expect(JSON.stringify(minutes)).not.toMatch(SECRET);
});

test.each([
  'https://example.org/meet/the-team?p=2 and https://blog.example.org/?p=123',
  'https://teams.microsoft.com/l/channel/19/General?groupId=1 https://support.zoom.us/hc?id=4',
  safe('https://example.org/report?p=2'),
  'Commit: a1b2c3d4\nModel: iPhone15\nBooking: AB12CD34\nAccount: 123 456 789\nStatus: open',
  `${MEET}\nBudget: 120000\nChair: Maria\nRoom: B2041`,
  `${MEET}\nLength: 45mins`,
  `We met on ${MEET} today.\nRevenue: 123 456 789`,
  'Ref: ab1cd2EF\nOrder: X7k2Pq9z\nResenha: boa\nReset the password: done\nPassword: must be longer',
  'Password: weak\nPasswort: geändert\nPassword: changed\n- Password: Reset.\nPasswort: erneuert (Anna)\nContraseña: cambiada',
  `We met on ${MEET} today.\nAnn looked at the router.\nIt is old.\nPassword: changed`,
  'Change the password: 15.01.2027 at the latest.\nPassword: 12-character minimum\nNew password: 2FA/SSO replaces it.',
  'The password is weak. Das Passwort ist 12-stellig. See https://example.org/list?key=name',
  'We renewed Zoom.\nInvoice: 123456789\nStatus: paid',
])('%j loses nothing but a call’s link', (text) => {
  expect(printed(text)).toBe(text.replace(MEET, '[Google Meet]'));
});

test.each([
  [
    'Dial-in numbers:\n• +1 408 555 0177\n+1 888 555 0177 (toll free)\nThe plumber is on +44 20 5550 1234',
    'Dial-in numbers:\n• […]\n[…] (toll free)\nThe plumber is on +44 20 5550 1234',
  ],
  ['Dial in: +1 (408) 555-0177 or +44 20 5550 1277', 'Dial in: […] or […]'],
  ['Einwahlnummern:\nBerlin: +49 30 5550 177', 'Einwahlnummern:\nBerlin: […]'],
  ['Dial-in: broken today\nAnn: +44 20 5550 1234', 'Dial-in: broken today\nAnn: +44 20 5550 1234'],
])('numbers that are labelled for dialling in are cut without an invitation: %j', (text, expected) => {
  expect(printed(text)).toBe(expected);
});

test('an item keeps a call that it is about', async () => {
  const text = `# Minutes\n\n## Training\n\n${CALLS[2][2]}\n\n## Grants\n\nWe met on ${TEAMS} twice.`;
  const { record } = await importDocument('a.md', text);
  expect(record.logistics).toEqual([]);
  expect(JSON.stringify(withoutAccess(record).days)).not.toMatch(SECRET);
});

test('a line that was taken for part of the call can be corrected', async () => {
  const read = await importDocument('a.md', `# Budget\n\n${AGENDA}\n\n${CALLS[4][2]}`, {
    corrections: [{ role: 'topic', by: 'text', values: ['Wybierz numer'] }],
  });
  expect(summaryOf(read).items).toEqual(['Reserves', 'Grants', 'Wybierz numer']);
  expect(JSON.stringify(withoutAccess(read.record))).not.toMatch(/ZZ|4770/);
});
