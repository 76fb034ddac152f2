// Sets the tracker of a meeting or series, and lists the tickets with what is known of them.

import { type ReactNode, useState } from 'react';
import { formatTracker, guessTracker, parseTracker } from '../../../shared/domain/tickets/tracker.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Form } from '../../ui/controls/form.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { Fetching } from './fetching.tsx';
import type { TicketFetcher } from './ticket-fetcher.ts';
import type { OptIn, TicketSource } from './ticket-source.ts';
import styles from './tickets.module.css';

export function TrackerDialog(props: {
  readonly source: TicketSource;
  readonly optIn: OptIn;
  readonly fetcher: TicketFetcher | null;
  readonly onClose: () => void;
}): ReactNode {
  const { source, optIn, fetcher, onClose } = props;
  const { trackers } = useServices().host;
  const tracker = parseTracker(source.line);
  return (
    <Dialog title={t('tickets.title')} onClose={onClose}>
      <div className={styles.stack}>
        {/* The desktop app has more to offer once there is a tracker. */}
        <TrackerForm key={source.line} source={source} onSaved={(line) => !(trackers && line) && onClose()} />
        {tracker && (
          <Fetching
            key={`of ${source.line}`}
            source={source}
            tracker={tracker}
            optIn={optIn}
            fetcher={fetcher}
          />
        )}
      </div>
    </Dialog>
  );
}

function TrackerForm(props: {
  readonly source: TicketSource;
  readonly onSaved: (line: string) => void;
}): ReactNode {
  const { source } = props;
  const { line, save, isSeries } = source;
  const stored = parseTracker(line);
  const [address, setAddress] = useState(stored?.prefix ?? '');
  const [typedKeys, setKeys] = useState(stored?.projects.join(' ') || null);
  const [isTried, setTried] = useState(false);
  const [problem, setProblem] = useState('');
  const guess =
    stored?.prefix === address
      ? { ...stored, isNumbered: stored.projects.length === 0 }
      : guessTracker(address);
  const keys = typedKeys ?? guess?.projects.join(' ') ?? '';
  const projects = guess?.isNumbered
    ? []
    : [
        ...new Set(
          keys
            .toUpperCase()
            .replace(/-\d*/g, ' ')
            .match(/[^\s,;]+/g),
        ),
      ];
  const next = guess && parseTracker(formatTracker({ prefix: guess.prefix, projects }));
  const hasKeys = guess !== null && !guess.isNumbered;
  const write = async (value: string): Promise<void> => {
    try {
      await save?.(value);
      // Without a tracker, nothing on screen would offer to remove them.
      if (value === '' && source.mayCache && source.cached.length > 0) await source.write([], []);
      props.onSaved(value);
    } catch (error) {
      setProblem(errorText(error));
    }
  };
  const example = next && (hasKeys ? `${projects[0]}-123` : '123');
  const submit = (): void => {
    setTried(true);
    if (next) void write(formatTracker(next));
  };
  return (
    <Form className={styles.stack} onSubmit={submit}>
      <TextField
        label={t('tickets.address')}
        description={t(isSeries ? 'tickets.address.series' : 'tickets.address.meeting')}
        inputMode="url"
        autoFocus={!stored}
        isReadOnly={!save}
        validationBehavior="aria"
        value={address}
        error={isTried && !next && !hasKeys ? t('tickets.address.invalid') : problem}
        onChange={setAddress}
      />
      {hasKeys && (
        <TextField
          label={t('tickets.projects')}
          description={t('tickets.projects.hint')}
          isReadOnly={!save}
          validationBehavior="aria"
          value={keys}
          error={isTried && !next ? t('tickets.projects.invalid') : ''}
          onChange={setKeys}
        />
      )}
      {next && (
        <p className={styles.quiet}>
          {t('tickets.example', {
            name: hasKeys ? `${example}` : `#${example}`,
            address: next.prefix + example,
          })}
        </p>
      )}
      {save && (
        <div className={styles.buttons}>
          <Button type="submit" {...((!next || formatTracker(next) !== line) && { variant: 'primary' })}>
            {t('common.save')}
          </Button>
          {stored && <Button onPress={() => void write('')}>{t('tickets.remove')}</Button>}
        </div>
      )}
    </Form>
  );
}
