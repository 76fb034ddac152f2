// A meeting's bar, strips and panels over its Run view, with the others played by a test: `window.fake` sets what is
// known of them. `?shared` begins in a room, `?relay=` sets the relay of Settings, `?lan` has a desktop's own relay, `?unnamed` nobody
// said who sits here. `?bare=TEXT` leaves the view out and uses that text for the title and the name.
import '@fontsource-variable/inter/wght.css';
import { loadTranslator, matchLanguage } from '../../../../../shared/i18n/load-translator.ts';
import { setTranslator } from '../../../../../shared/i18n/translate.ts';
import '../../../../../renderer/ui/tokens.css';
import '../../../../../renderer/ui/base.css';
import { LucideProvider } from 'lucide-react';
import { useMemo, useState } from 'react';
import { createRoot } from 'react-dom/client';
import { Router } from 'wouter';
import { useHashLocation } from 'wouter/use-hash-location';
import * as Y from 'yjs';
import appStyles from '../../../../../renderer/app/app.module.css';
import { useBeside } from '../../../../../renderer/app/meeting/beside.ts';
import { BesideView } from '../../../../../renderer/app/meeting/beside-view.tsx';
import { TopBar } from '../../../../../renderer/app/meeting/top-bar.tsx';
import { MeetingNotices } from '../../../../../renderer/app/notices/meeting-notices.tsx';
import { historyPath, readMeetingPath } from '../../../../../renderer/app/routes/paths.ts';
import { HistoryView } from '../../../../../renderer/features/history/history-view.tsx';
import { useLibraryActs } from '../../../../../renderer/features/library/use-library-acts.ts';
import { FollowProvider } from '../../../../../renderer/features/presence/follow-provider.tsx';
import { RunView } from '../../../../../renderer/features/run/run-view.tsx';
import { WaitingScreen } from '../../../../../renderer/features/share/waiting-screen.tsx';
import { now } from '../../../../../renderer/platform/clock.ts';
import { createHost } from '../../../../../renderer/platform/create-host.ts';
import type { Host } from '../../../../../renderer/platform/host.ts';
import { newId } from '../../../../../renderer/platform/ids.ts';
import { MeetingProvider } from '../../../../../renderer/session/meeting/meeting-context.tsx';
import { openMeeting } from '../../../../../renderer/session/meeting/open-meeting.ts';
import { ServicesProvider } from '../../../../../renderer/session/services.tsx';
import type {
  Merge,
  PersonHere,
  SyncDetails,
  SyncStatus,
} from '../../../../../renderer/session/sync-types.ts';
import { openLibrary } from '../../../../../renderer/storage/library.ts';
import { LiveRegion } from '../../../../../renderer/ui/overlays/live-region.tsx';
import { ToastProvider } from '../../../../../renderer/ui/overlays/toast.tsx';
import { readRecord, writeRecord } from '../../../../../shared/doc/record.ts';
import type { ItemId } from '../../../../../shared/domain/ids.ts';
import type { Instant, TimeZone } from '../../../../../shared/domain/time.ts';
import { springReview } from '../../run/page/spring-review.ts';
import { ALONE, aMerge, fakeSync, person } from './fake-sync.ts';

const asked = new URLSearchParams(location.search);
const bare = asked.get('bare');

if (bare) document.title = bare;
const library = await openLibrary({ newId, now });
const browser = createHost();
const host: Host = asked.has('lan') ? { ...browser, lan: fakeLan() } : browser;
const services = {
  library,
  host,
  newId,
  now,
  ownZone: 'Europe/Berlin' as TimeZone,
  suggests: true,
  zoneChoice: 'own' as const,
  chooseZone: () => {},
  chooseName: () => {},
  me: { user: 'me', device: 'here', name: asked.has('unnamed') ? '' : (bare ?? 'Ines Maur') },
};
const record = springReview({ run: 'running' });
const id = await library.create((doc) =>
  writeRecord(
    doc,
    bare ? { ...record, days: [], run: [], meta: { ...record.meta, title: bare, series: '' } } : record,
  ),
);
const opened = await openMeeting(services, id);
if (!opened.ok) throw new Error(JSON.stringify(opened.error));
const sync = fakeSync(id, now, bare ?? undefined);
if (asked.has('shared')) await sync.share(['wss://relay.example.org/signal']);
const open = { ...opened.value, sync };
const item = record.days[0]?.blocks[0]?.items[0]?.id as ItemId;

const fake = {
  asked: sync.asked,
  status: (next: Partial<SyncStatus>) => sync.status.setState({ ...ALONE, ...next }),
  people: (list: readonly (Partial<PersonHere> & { readonly name: string })[]) =>
    sync.people.setState({ people: list.map((one) => person(one.name, { lastSeen: now(), ...one })) }),
  member: (name: string) =>
    sync.room.setState(({ room }) => ({
      room: room && { ...room, members: [{ key: 'b'.repeat(64), user: name, name, role: 'edit' }] },
    })),
  merge: (more: Partial<Merge> = {}) =>
    sync.merges.setState(({ merges }) => ({ merges: [...merges, { ...aMerge(now(), item), ...more }] })),
  log: (...texts: string[]) =>
    sync.log.setState({ lines: texts.map((text, i) => ({ at: (now() + i) as Instant, text })) }),
  /** As another member may. */
  spoil: () => {
    const other = new Y.Doc();
    Y.applyUpdate(other, Y.encodeStateAsUpdate(open.doc));
    other.getMap('meta').set('title', 42);
    Y.applyUpdate(open.doc, Y.encodeStateAsUpdate(other), 'a link');
  },
  details: (next: Partial<SyncDetails>) => sync.setDetails(next),
};
export type Fake = typeof fake;
Object.assign(window, { fake });
history.replaceState(null, '', `#/m/${id}/run`);

function fakeLan(): NonNullable<Host['lan']> {
  let running = false;
  const state = async () => ({
    running,
    addresses: running ? [{ page: 'http://192.0.2.14:4718/', relay: 'ws://192.0.2.14:4718/signal' }] : [],
  });
  const set = (next: boolean) => () => {
    running = next;
    return state();
  };
  const setPeerMode = (mode: string) => {
    sync.asked.push(`peer ${mode}`);
    return state();
  };
  return {
    state,
    start: set(true),
    stop: set(false),
    setPeerMode,
    onChange: () => () => {},
    setGuests: () => {},
  };
}

function Page({ onName }: { readonly onName: (name: string) => void }) {
  const [path, go] = useHashLocation();
  const place = readMeetingPath(path);
  const beside = useBeside(id);
  const deps = useMemo(
    () => ({
      onMade: () => go('/'),
      onStarted: () => {},
      onAsk: () => {},
      onTemplates: () => go('/templates'),
      onImport: () => go('/import'),
      onJoin: () => go('/join'),
    }),
    [go],
  );
  const acts = useLibraryActs(deps);
  if (path === '/waiting') return <WaitingScreen homeHref="#/" />;
  if (!place) return <h1>Elsewhere</h1>;
  return (
    <div className={appStyles.meeting} style={{ height: '100dvh' }}>
      <TopBar place={place} acts={acts} beside={beside} />
      <MeetingNotices onSavePdf={() => {}} onRestore={() => {}} place={place} beside={beside} />
      <div className={appStyles.view}>
        {place.view === 'history' ? (
          <HistoryView
            record={readRecord(open.doc)}
            shown={place.shown ?? ''}
            onShow={(shown) => go(historyPath(id, shown))}
            itemPath={(to) => `#/m/${id}/run/${to}`}
            onCopied={(copy) => go(`/copied/${copy}`)}
          />
        ) : bare ? (
          <main>
            <h1>{bare}</h1>
          </main>
        ) : (
          <RunView {...(place.item && { item: place.item })} />
        )}
      </div>
      <BesideView
        {...beside}
        relay={asked.get('relay') ?? ''}
        onRelay={(relay) => sync.asked.push(`remember ${relay}`)}
        onName={onName}
        itemHref={(to) => `#/m/${id}/run/${to}`}
      />
    </div>
  );
}

function Whole() {
  const [me, setMe] = useState(services.me);
  return (
    <LucideProvider size={16} strokeWidth={1.75}>
      <ServicesProvider services={{ ...services, me }}>
        <ToastProvider>
          <Router hook={useHashLocation}>
            <MeetingProvider open={open}>
              <FollowProvider>
                <Page onName={(name) => setMe({ ...me, name })} />
              </FollowProvider>
            </MeetingProvider>
          </Router>
        </ToastProvider>
        <LiveRegion />
      </ServicesProvider>
    </LucideProvider>
  );
}

const root = document.getElementById('root');
// Not awaited: the catalog's chunk imports this one.
void loadTranslator(matchLanguage([navigator.language])).then((translator) => {
  setTranslator(translator);
  if (root) createRoot(root).render(<Whole />);
});
