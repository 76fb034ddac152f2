const INVITE_LINK = /^quorum:[/#]*(?:join)?[/#]*(v\d{1,3}\.[\w.-]{1,6000})\/?$/i;

/** The route for the first `quorum:` invite among `args`. It is always the Join page, which asks before it connects. */
export function inviteRoute(args: readonly string[]): string | undefined {
  const code = args.map((argument) => INVITE_LINK.exec(argument)?.[1]).find(Boolean);
  return code && `/join/${code}`;
}
