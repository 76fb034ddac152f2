import type { ReactNode } from 'react';
import { Redirect } from 'wouter';
import { t } from '../../../shared/i18n/translate.ts';
import { findLinked, linkTo, placeWithin } from '../../../shared/invite/place-link.ts';
import type { KeptMeetings } from '../../session/library/use-meetings.ts';
import { useServices } from '../../session/services.tsx';
import { NotHere } from '../errors/not-here.tsx';
import { dayPath, linkedPath, seriesPath } from './paths.ts';

/** Where a copied link or that of an email leads: members go on to their series or meeting, and others are told to ask its sender. */
export function EmailPlace(props: { readonly path: string; readonly all: KeptMeetings['all'] }): ReactNode {
  const { path, all } = props;
  const { host } = useServices();
  const found = findLinked(path, all);
  // Somebody who joined in the desktop app gets here when their mail app opens the link in a browser.
  const appLink = host.kind === 'browser' ? linkTo(null, path) : undefined;
  if (!found) return <NotHere title={t('app.open.error.not-found')} appLink={appLink} />;
  const whole = found.kind === 'series' ? seriesPath(found.id) : dayPath(found.id);
  return <Redirect replace to={linkedPath(found.id, placeWithin(path, found.id)) ?? whole} />;
}
