import { t } from '../../../shared/i18n/translate.ts';
import { MAX_FOOTER, MAX_LOGO, type PublishOptions } from '../../../shared/publish/publish-options.ts';
import { pickFiles } from '../../platform/pick-files.ts';
import { Button } from '../../ui/controls/button.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { fitForPrint } from './print-images.ts';
import styles from './publish-view.module.css';
import type { Choose } from './use-choices.ts';

export function LetterheadForm(props: {
  readonly series: string;
  readonly options: PublishOptions;
  readonly choose: Choose;
}) {
  const { series, options, choose } = props;
  const { show } = useToasts();
  const pickLogo = async (): Promise<void> => {
    const [file] = await pickFiles({ accept: '.png,.jpg,.jpeg,.gif,.webp' });
    if (!file) return;
    const logo = file.size <= MAX_LOGO && (await fitForPrint(file));
    if (logo) choose('series', { logo });
    else
      show({
        text: t('publish.badLogo', { limit: MAX_LOGO / 1e6 }),
        tone: 'warn',
      });
  };
  return (
    <>
      <hr className={styles.rule} />
      <div className={styles.option}>
        {options.logo ? (
          <img className={styles.logo} src={options.logo} alt={t('publish.logo')} />
        ) : (
          t('publish.logo')
        )}
        <Button size="sm" onPress={() => (options.logo ? choose('series', { logo: '' }) : void pickLogo())}>
          {options.logo ? t('publish.removeLogo') : t('publish.addLogo')}
        </Button>
      </div>
      <TextField
        label={t('publish.footer')}
        value={options.footer ?? ''}
        maxLength={MAX_FOOTER}
        onChange={(footer) => choose('series', { footer })}
        description={series ? t('publish.savedForSeries', { series }) : t('publish.savedForMeeting')}
      />
    </>
  );
}
