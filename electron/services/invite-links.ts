import { decodePercents } from '../../shared/invite/encoded-link.ts';

const INVITE_LINK = /^quorum:[/#]*(?:join)?[/#]*(v\d{1,3}\.[\w.-]{1,6000})\/?$/i;
const SERVER_LINK = /^quorum:\/*server\/([\w-]{1,300})\/?$/i;

/** The route for the first `quorum:` link among `args`: Join for an invite, Settings for a sync server. Both ask first. */
export function inviteRoute(args: readonly string[]): string | undefined {
  const routeOf = (link: RegExp, page: string): string | undefined => {
    const code = args.map((argument) => link.exec(decodePercents(argument))?.[1]).find(Boolean);
    return code && `${page}/${code}`;
  };
  return routeOf(INVITE_LINK, '/join') ?? routeOf(SERVER_LINK, '/settings');
}
