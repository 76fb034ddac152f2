// The Run view alone, on a meeting in real storage: `?run=before` for one that has not started, `?zone=none` for one
// without a zone. The clock is the page's, so a test sets it, as it does the other people (`window.others`).
import '@fontsource-variable/inter/wght.css';
import '../../../../../renderer/ui/tokens.css';
import '../../../../../renderer/ui/base.css';
import { LucideProvider } from 'lucide-react';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { Router } from 'wouter';
import { useHashLocation } from 'wouter/use-hash-location';
import appStyles from '../../../../../renderer/app/app.module.css';
import { FollowProvider } from '../../../../../renderer/features/presence/follow-provider.tsx';
import { PeopleBar } from '../../../../../renderer/features/presence/people-bar.tsx';
import { RunView } from '../../../../../renderer/features/run/run-view.tsx';
import { useRunAnnouncements } from '../../../../../renderer/features/timer/use-run-announcements.ts';
import { now } from '../../../../../renderer/platform/clock.ts';
import { createHost } from '../../../../../renderer/platform/create-host.ts';
import { newId } from '../../../../../renderer/platform/ids.ts';
import { MeetingProvider } from '../../../../../renderer/session/meeting/meeting-context.tsx';
import { openMeeting } from '../../../../../renderer/session/meeting/open-meeting.ts';
import { ServicesProvider } from '../../../../../renderer/session/services.tsx';
import { openLibrary } from '../../../../../renderer/storage/library.ts';
import { trackFocusOrigin } from '../../../../../renderer/ui/keyboard/focus-origin.ts';
import { NoticeArea } from '../../../../../renderer/ui/notices/notice.tsx';
import { LiveRegion } from '../../../../../renderer/ui/overlays/live-region.tsx';
import { ToastProvider } from '../../../../../renderer/ui/overlays/toast.tsx';
import { writeRecord } from '../../../../../shared/doc/record.ts';
import type { ItemId } from '../../../../../shared/domain/ids.ts';
import type { TimeZone } from '../../../../../shared/domain/time.ts';
import { type OtherPeople, withOthers } from './other-people.ts';
import { springReview } from './spring-review.ts';

const asked = new URLSearchParams(location.search);
const library = await openLibrary({ newId, now });
trackFocusOrigin();
const host = createHost();
const services = {
  library,
  host,
  newId,
  now,
  ownZone: 'Europe/Berlin' as TimeZone,
  suggests: true,
  zoneChoice: 'meeting' as const,
  chooseZone: () => {},
  chooseName: () => {},
  me: { name: 'Mara Okafor', user: 'mara', device: 'mara-desk' },
};
const record = springReview({
  run: asked.get('run') === 'before' ? 'before' : 'running',
  ...(asked.get('zone') === 'none' && { zone: null }),
});
const id = await library.create((doc) => writeRecord(doc, record));
const opened = await openMeeting(services, id);
if (!opened.ok) throw new Error(JSON.stringify(opened.error));
const { open, others } = withOthers(opened.value);

declare global {
  interface Window {
    run: () => typeof record.run;
    others: OtherPeople;
  }
}
window.run = () => open.meeting.getState().run;
window.others = others;
// As in the app, the view is drawn at its own address.
location.hash = `/m/${id}/run`;

function Page() {
  useRunAnnouncements();
  const [path] = useHashLocation();
  const item = /\/run\/(.+)$/.exec(path)?.[1];
  return (
    <div className={appStyles.meeting} style={{ height: '100dvh' }}>
      <header
        style={{
          display: 'flex',
          gap: 10,
          alignItems: 'center',
          justifyContent: 'flex-end',
          padding: '0 14px',
          borderBottom: '1px solid var(--border)',
          background: 'var(--surface)',
        }}
      >
        <PeopleBar />
      </header>
      <NoticeArea placement="floating" />
      <div className={appStyles.view}>
        <RunView {...(item && { item: item as ItemId })} />
      </div>
    </div>
  );
}

const root = document.getElementById('root');
if (root)
  createRoot(root).render(
    <StrictMode>
      <LucideProvider size={16} strokeWidth={1.75}>
        <ServicesProvider services={services}>
          <ToastProvider>
            <Router hook={useHashLocation}>
              <MeetingProvider open={open}>
                <FollowProvider>
                  <Page />
                </FollowProvider>
              </MeetingProvider>
            </Router>
          </ToastProvider>
          <LiveRegion />
        </ServicesProvider>
      </LucideProvider>
    </StrictMode>,
  );
