import type { ReactNode } from 'react';
import type { Publication } from '../../../shared/domain/meeting.ts';
import { versionsOf } from '../../../shared/domain/versions/versions.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { Select } from '../../ui/controls/select.tsx';
import { type Picked, type ShownVersion, WORKING } from './use-shown-version.ts';

export function VersionPicker(props: {
  readonly publications: readonly Publication[];
  readonly shown: ShownVersion;
}): ReactNode {
  const versions = versionsOf(props.publications).map(({ name, publication: { id, approval } }) => ({
    id,
    label: t(approval ? 'publish.approvedVersion' : 'publish.version', { version: name }),
  }));
  return (
    versions.length > 0 && (
      <Select<Picked>
        label={t('publish.whichVersion')}
        size="sm"
        items={[{ id: WORKING, label: t('publish.workingCopy') }, ...versions.toReversed()]}
        value={props.shown.picked}
        onChange={props.shown.pick}
      />
    )
  );
}
