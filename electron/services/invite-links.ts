import { decodePercents } from '../../shared/invite/encoded-link.ts';
import { readAppLink } from '../../shared/invite/place-link.ts';

const INVITE_LINK = /^quorum:[/#]*(?:join)?[/#]*(v\d{1,3}\.[\w.-]{1,6000})\/?$/i;
const SERVER_LINK = /^quorum:\/*server\/([\w-]{1,300})\/?$/i;

/**
 * The route for the first `quorum:` link among `args`: Join for an invite and Settings for a sync server, which both ask first,
 * or a place in a meeting that this computer has.
 */
export function inviteRoute(args: readonly string[]): string | undefined {
  const routeOf = (link: RegExp, page: string): string | undefined => {
    const code = args.map((argument) => link.exec(decodePercents(argument))?.[1]).find(Boolean);
    return code && `${page}/${code}`;
  };
  const [place] = args.flatMap((argument) => readAppLink(argument) ?? []);
  return routeOf(INVITE_LINK, '/join') ?? routeOf(SERVER_LINK, '/settings') ?? place;
}
