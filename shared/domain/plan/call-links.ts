// Recognises the links of call services, also inside a mail filter's redirect.

/** A web address, without the punctuation of the sentence around it. A mail may have wrapped it before its query. */
export const WEB_ADDRESS: RegExp =
  /(?:https?:\/\/|(?<![\w./@-])(?=[\w.-]{1,80}\.[a-z]{2,9}\/))(?:(?![,;]https?:)[\w!#$%&*+,./:;=?@~{}-]|(?<=\?)\n(?=\w+=))*[\w#$%&+/=}-]/gi;

const TEAMS = String.raw`teams\.(?:microsoft\.(?:com|us)|live\.com|cloud\.microsoft|microsoftonline\.cn)`;
const ZOOM = String.raw`zoom(?:gov)?\.(?:us|com)|zoom-x\.de`;
const onHosts = (...patterns: string[]): RegExp =>
  new RegExp(String.raw`^(?:https?://)?(?:[\w-]+\.){0,4}(?:${patterns.join('|')})`, 'i');

const JOIN = onHosts(
  `${TEAMS}/(?:[^#]{0,80}#/)?(?:meet/|l/meetup-join/|light-meetings/|dl/launcher/.{0,80}meet)`,
  `(?:${ZOOM})/(?:[jsw]|wc|my)/`,
  String.raw`meet\.google\.com/\w`,
  String.raw`webex\.com/(?:[\w/-]{0,80}/)?(?:[ejgm]\.php|meet/|join/|joinservice/|meeting/)`,
);
/** Pages about one call, such as its phone numbers. Their queries hold its codes too. */
const ABOUT_CALL = onHosts(
  String.raw`dialin\.${TEAMS}/|${TEAMS}/meetingOptions|tel\.meet/|webex\.com/(?:msteams|\w+/globalcallin)`,
  `(?:${ZOOM})/(?:u|skype|meetings|launch)/`,
);
const HELP = onHosts(
  String.raw`aka\.ms/JoinTeams|microsoft\.com/[\w/-]{0,9}microsoft-teams/|help\.webex\.com|support\.google\.com/a/users/`,
);
/** The same services under an organisation's own domain. */
const OWN_DOMAIN = /^https:\/\/(?:meet\.|[^/]+\/(?:l\/meetup-join\/|j\/\d))/;
const REDIRECT = /[?&]\w+=(https?(?::|%3A)[^&]+)|\/v3\/__(https?:.+?)__(?:;|$)/i;
const MOST_REDIRECTS = 4;

/** The target of a redirect such as Safe Links, Google's or Proofpoint's. Any other address is returned as it is. */
export function unwrapLink(address: string): string {
  let link = address;
  for (let depth = 0; depth < MOST_REDIRECTS && !JOIN.test(link); depth += 1) {
    const [, encoded, plain] = REDIRECT.exec(link.slice(0, 8192)) ?? [];
    link = plain ?? encoded?.replace(/%[2-7][\da-f]/gi, decodeURIComponent) ?? link;
  }
  return link;
}

const NAMES: readonly (readonly [name: string, host: RegExp])[] = [
  ['Microsoft Teams', onHosts(TEAMS)],
  ['Zoom', onHosts(ZOOM)],
  ['Google Meet', onHosts(String.raw`meet\.google\.com|tel\.meet|g\.co/meet`)],
  ['Webex', onHosts(String.raw`webex\.com`)],
];
/** The other services, by their join links. */
const OTHERS: readonly (readonly [name: string, join: RegExp])[] = [
  ['Jitsi', onHosts(String.raw`(?:jit\.si|8x8\.vc|framatalk\.org|jitsi\.(?!org/|github\.)[\w.:-]+)/\S`)],
  ['Whereby', onHosts(String.raw`whereby\.com/(?!information|blog|user)\S`)],
  ['BlueJeans', onHosts(String.raw`bluejeans\.com/\d`)],
  [
    'GoTo Meeting',
    onHosts(String.raw`gotomeet\.me/\S|meet\.goto\.com/\S|goto(?:meeting|webinar)\.com/join/`),
  ],
  [
    'BigBlueButton',
    onHosts(String.raw`[\w.-]+/(?:(?:b/)?rooms/[\w-]+/join|b/\w{3}(?:-\w{3}){2,3}\b|bigbluebutton/api/join)`),
  ],
  ['Nextcloud Talk', onHosts(String.raw`[\w.-]+/(?:[\w.]+/){0,2}call/(?=[a-z]*\d)[a-z\d]{8}(?![\w/-])`)],
  ['Amazon Chime', onHosts(String.raw`chime\.aws/\w`)],
  ['Skype', onHosts(String.raw`join\.skype\.com/\w|meet\.lync\.com/\w`)],
  ['Slack', onHosts(String.raw`slack\.com/huddle/`)],
  ['FaceTime', onHosts(String.raw`facetime\.apple\.com/join`)],
  ['Signal', onHosts(String.raw`signal\.link/call`)],
  ['WhatsApp', onHosts(String.raw`call\.whatsapp\.com/\w`)],
];
/** A service that an organisation runs itself, told by its host, its path or the key in its query. */
const UNNAMED =
  /^(?:https?:\/\/)?(?:(?:k?meet|bbb|visio|webconf|vc)\.[^/]+\.[^/]+\/[^\s?#]|[^/]+\/(?:l\/meetup-join\/|j\/\d))|[?&#](?:roomkey|e2eekey)=/i;

/** The name of a link's service, or else its host. A host without a path may be the room itself, so it loses its first part. */
export function serviceOf(link: string): string {
  const [, host = '', path] = /^(?:\w+:\/\/)?(?:[^/]*@)?([^/?#]*)(\/[^?#])?/.exec(link) ?? [];
  const named = [...NAMES, ...OTHERS].find(([, pattern]) => pattern.test(link));
  return named?.[0] ?? (path ? host : host.replace(/^[^.]+\.(?=.*\.)/, ''));
}

/** Whether the text is no more than the name of a service: "Zoom", "Teams call", "Microsoft Teams-Besprechung". */
export function isServiceName(text: string): boolean {
  const name = text
    .toLowerCase()
    .replace(/^(?:r[eé]uni[oó]n (?:de )?|ms )|[ -](?:meeting|call|besprechung)\b|[ …]+$/gu, '');
  return [...NAMES, ...OTHERS].some(([known]) =>
    [known, known.replace(/^(?:Microsoft|Google) | Meeting$/, '')].some(
      (each) => each.toLowerCase() === name,
    ),
  );
}

/** Whether this link can let somebody into a call. */
export function isCallLink(link: string): boolean {
  return (
    [JOIN, ABOUT_CALL, UNNAMED, ...OTHERS.map(([, join]) => join)].some((pattern) => pattern.test(link)) ||
    /^(?:https?:\/\/)?g\.co\/meet\/\w/i.test(link)
  );
}

const DOCUMENT =
  /\b(?:docs?|drive|sharepoint|wiki|confluence|atlassian|notion|github|gitlab|miro|figma|dropbox|maps?|openstreetmap|(?:ether|crypt)?pad|hackmd|agenda|tagesordnung|slides|folien|recording|pdf|docx|xlsx|pptx)\b/i;

/** The link under which a meeting is held counts as its call's, unless its label or address is that of a document. */
export function isCallWay(label: string, link: string): boolean {
  // A room may have any name, so of the path only a file's ending counts.
  const host = /^(?:\w+:\/\/)?[^/]*/.exec(link);
  return isCallLink(link) || !DOCUMENT.test(`${label} ${host} ${/\.\w+$/.exec(link)}`);
}

const linksIn = (text: string): string[] =>
  text.includes('/') ? (text.match(WEB_ADDRESS) ?? []).map(unwrapLink) : [];

/** The first link in the text that joins a call, or ''. */
export function joinLinkIn(text: string): string {
  const link = linksIn(text).find((one) => JOIN.test(one) || OWN_DOMAIN.test(one));
  return link?.replace(/^(?!https?:)/i, 'https://') ?? '';
}

/** Whether the text has one of the links that a service puts around its join link. */
export function hasServiceLink(text: string): boolean {
  return linksIn(text).some((link) => ABOUT_CALL.test(link) || HELP.test(link));
}
