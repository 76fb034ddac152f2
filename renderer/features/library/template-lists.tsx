// The templates of this computer, which can be changed like a plan, and those that Quorum brings along.

import { Copy, LayoutTemplate, Pencil, Trash } from 'lucide-react';
import { type ReactNode, useId } from 'react';
import { BUILT_IN_TEMPLATES } from '../../../shared/domain/plan/templates.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Ellipsis } from '../../ui/display/dots-icons.tsx';
import { Empty } from '../../ui/display/empty.tsx';
import { MenuButton } from '../../ui/overlays/menu.tsx';
import { templateWords } from './describe-meeting.ts';
import lists from './meeting-list.module.css';
import type { MeetingSummary } from './meeting-summary.ts';
import styles from './template-lists.module.css';
import { useFocusBeside } from './use-focus-beside.ts';
import type { LibraryActs } from './use-library-acts.ts';

export interface TemplateListsProps {
  readonly templates: readonly MeetingSummary[];
  readonly acts: LibraryActs;
  readonly hrefOf: (template: MeetingSummary) => string;
}

export function TemplateLists({ templates, acts, hrefOf }: TemplateListsProps) {
  return (
    <>
      <List title={t('library.templates.yours')}>
        {templates.map((template) => (
          <OwnLine key={template.id} template={template} acts={acts} href={hrefOf(template)} />
        ))}
      </List>
      {templates.length === 0 && (
        <Empty
          icon={<LayoutTemplate size={20} />}
          title={t('library.templates.empty')}
          text={t('library.templates.emptyHint')}
        />
      )}
      <List title={t('library.templates.builtIn')}>
        {BUILT_IN_TEMPLATES.map((template) => (
          <li key={template.id} className={styles.row}>
            <div className={lists.text}>
              <span className={lists.title}>{t(template.title)}</span>
              <div className={lists.second}>{t(template.about)}</div>
            </div>
            <Button
              size="sm"
              aria-label={t('library.templates.customizeNamed', { title: t(template.title) })}
              icon={<Pencil size={14} />}
              onPress={() => acts.adaptTemplate({ kind: 'built-in', template })}
            >
              {t('library.templates.customize')}
            </Button>
            <NewFrom name={t(template.title)} onPress={() => acts.newFrom({ kind: 'built-in', template })} />
          </li>
        ))}
      </List>
    </>
  );
}

function OwnLine(props: {
  readonly template: MeetingSummary;
  readonly acts: LibraryActs;
  readonly href: string;
}) {
  const { template, acts } = props;
  const { id } = template;
  const row = useFocusBeside<HTMLLIElement>();
  const title = template.title || t('library.untitledTemplate');
  return (
    <li ref={row} className={styles.row}>
      <div className={lists.text}>
        <a href={props.href} className={styles.open}>
          {title}
        </a>
        <div className={lists.second}>{templateWords(template)}</div>
      </div>
      <NewFrom name={title} onPress={() => acts.newFrom({ kind: 'own', id })} />
      <MenuButton
        label={t('library.options', { title })}
        icon={<Ellipsis />}
        items={[
          {
            label: t('common.duplicate'),
            icon: <Copy />,
            onAction: () => acts.adaptTemplate({ kind: 'own', id }),
          },
          {
            label: t('common.delete'),
            icon: <Trash />,
            danger: true,
            separated: true,
            onAction: () => acts.remove(id, template.title),
          },
        ]}
      />
    </li>
  );
}

function NewFrom({ name, onPress }: { readonly name: string; readonly onPress: () => void }) {
  return (
    <Button size="sm" aria-label={t('library.templates.useNamed', { title: name })} onPress={onPress}>
      {t('library.templates.use')}
    </Button>
  );
}

function List({ title, children }: { readonly title: string; readonly children: readonly ReactNode[] }) {
  const id = useId();
  if (children.length === 0) return null;
  return (
    <section aria-labelledby={id} className={lists.section}>
      <div className={lists.head}>
        <h2 id={id}>{title}</h2>
      </div>
      <ul className={lists.list}>{children}</ul>
    </section>
  );
}
