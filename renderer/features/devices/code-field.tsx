import { Copy } from 'lucide-react';
import { type ReactNode, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { copyText } from '../../platform/copy-text.ts';
import { Button } from '../../ui/controls/button.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import styles from './devices.module.css';

/** A code to copy. Where the browser refuses, it is selected. `children` are further buttons. */
export function CodeField(props: {
  readonly label: string;
  readonly code: string;
  readonly children?: ReactNode;
}): ReactNode {
  const field = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  const [isCopied, setCopied] = useState(false);
  const copy = async (): Promise<void> => {
    if (await copyText(props.code)) setCopied(true);
    else field.current?.select();
  };
  return (
    <>
      <TextField
        label={props.label}
        value={props.code}
        isReadOnly
        inputRef={field}
        onFocus={() => field.current?.select()}
      />
      <div className={styles.acts}>
        {props.children}
        <Button icon={<Copy />} onPress={() => void copy()}>
          {t(isCopied ? 'share.link.copied' : 'share.devices.copy')}
        </Button>
      </div>
    </>
  );
}
