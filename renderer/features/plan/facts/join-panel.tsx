import { Copy, ExternalLink, Plus, Video } from 'lucide-react';
import { useRef, useState } from 'react';
import { addJoinWay, removeJoinWay } from '../../../../shared/doc/commands/join-ways.ts';
import type { JoinWayId } from '../../../../shared/domain/ids.ts';
import type { JoinWay } from '../../../../shared/domain/meeting.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { safeHref } from '../../../../shared/text/safe-href.ts';
import { copyText } from '../../../platform/copy-text.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { Button, IconButton } from '../../../ui/button.tsx';
import { announce } from '../../../ui/live-region.tsx';
import { Panel } from '../../../ui/panel.tsx';
import { Popover } from '../../../ui/popover.tsx';
import { useToasts } from '../../../ui/toast.tsx';
import { usePlan } from '../plan-context.tsx';
import { Fact } from './fact.tsx';
import styles from './facts.module.css';
import { JoinWayForm } from './join-way-form.tsx';

/** How to get in, in the order they are tried; the first link is the one *Join call* opens. */
export function JoinPanel() {
  const { doc, newId, read, readOnly } = usePlan();
  const ways = useMeeting((meeting) => meeting.logistics.filter(({ kind }) => kind !== 'slides'));
  const [open, setOpen] = useState<JoinWayId | null>(null);
  const plus = useRef<HTMLButtonElement>(null);
  const add = () => setOpen(addJoinWay(doc, newId, { kind: ways.length === 0 ? 'link' : 'other' }));
  const close = (way: JoinWay) => {
    setOpen(null);
    // One that was begun and left again would stay as an empty line.
    const isEmpty = (id: JoinWayId) =>
      read().logistics.some((each) => each.id === id && `${each.label}${each.value}${each.details}` === '');
    if (isEmpty(way.id)) removeJoinWay(doc, way.id);
    // The closing popover gives the focus back in the next frame; what opened it may be gone.
    const focus = () => document.activeElement === document.body && plus.current?.focus();
    requestAnimationFrame(() => requestAnimationFrame(focus));
  };
  return (
    <Panel
      level={2}
      title={t('plan.join.title')}
      icon={<Video />}
      count={ways.length}
      actions={
        !readOnly && (
          <IconButton
            ref={plus}
            size="sm"
            label={t('plan.join.add')}
            icon={<Plus size={14} />}
            onPress={add}
          />
        )
      }
    >
      {ways.length === 0 ? (
        <>
          <p className={styles.hint}>{t('plan.join.empty')}</p>
          {!readOnly && (
            <Button size="sm" className={styles.first} onPress={add}>
              {t('plan.join.addFirst')}
            </Button>
          )}
        </>
      ) : (
        <ul className={styles.list}>
          {ways.map((way) => (
            <WayLine
              key={way.id}
              way={way}
              isOpen={open === way.id}
              onOpen={(isOpen) => (isOpen ? setOpen(way.id) : close(way))}
            />
          ))}
        </ul>
      )}
    </Panel>
  );
}

function WayLine(props: {
  readonly way: JoinWay;
  readonly isOpen: boolean;
  readonly onOpen: (isOpen: boolean) => void;
}) {
  const { way } = props;
  const { readOnly } = usePlan();
  const { host } = useServices();
  const toasts = useToasts();
  const name = way.label || t(`plan.join.kind.${way.kind}`);
  const href = way.kind === 'link' ? safeHref(withScheme(way.value)) : null;
  const shown = [way.kind === 'link' ? way.value.replace(/^https?:\/\//, '') : way.value, way.details]
    .filter((part) => part !== '')
    .join(', ');
  const copy = async () => {
    if (await copyText([way.value, way.details].filter((part) => part !== '').join('\n'))) {
      announce(t('plan.join.copied'));
    } else {
      toasts.show({ text: t('plan.join.copyFailed'), tone: 'warn' });
    }
  };
  return (
    <Fact name={name}>
      {readOnly ? (
        <span className={styles.value}>{shown}</span>
      ) : (
        <Popover
          label={t('plan.join.edit', { name })}
          isOpen={props.isOpen}
          onOpenChange={props.onOpen}
          trigger={
            <Button
              variant="quiet"
              className={styles.edit}
              aria-label={t('plan.labelled', { label: name, value: shown || t('common.add') })}
            >
              <span className={href ? styles.link : shown === '' ? styles.missing : undefined}>
                {shown || t('common.add')}
              </span>
            </Button>
          }
        >
          {(close) => <JoinWayForm way={way} onDone={close} />}
        </Popover>
      )}
      <span className={styles.tools}>
        {href && (
          <IconButton
            size="sm"
            className={styles.tool}
            label={t('plan.join.open', { name })}
            icon={<ExternalLink size={14} />}
            onPress={() => host.openExternal(href)}
          />
        )}
        {way.value !== '' && (
          <IconButton
            size="sm"
            className={styles.tool}
            label={t('plan.join.copy', { name })}
            icon={<Copy size={14} />}
            onPress={copy}
          />
        )}
      </span>
    </Fact>
  );
}

function withScheme(text: string): string {
  return /^[a-z][a-z0-9+.-]*:/i.test(text) ? text : `https://${text}`;
}
