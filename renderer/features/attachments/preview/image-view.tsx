import { useEffect, useRef, useState } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import styles from './preview.module.css';
import type { ViewProps } from './view-props.ts';

/** An image as large as there is room, or larger. */
export function ImageView({ bytes, name, zoom, onProblem }: ViewProps) {
  const [url, setUrl] = useState('');
  const [fitting, setFitting] = useState(0);
  const isFit = zoom === 1 || fitting === 0;
  const place = useRef<HTMLElement>(null);
  useEffect(() => place.current?.focus(), []);
  useEffect(() => {
    const made = URL.createObjectURL(bytes);
    setUrl(made);
    return () => URL.revokeObjectURL(made);
  }, [bytes]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keys that scroll need a place to go to
    <section ref={place} className={styles.image} aria-label={name} tabIndex={0}>
      {url && (
        <img
          src={url}
          alt={name}
          data-fit={isFit}
          style={isFit ? undefined : { width: fitting * zoom }}
          onLoad={(event) => setFitting(event.currentTarget.offsetWidth)}
          onError={() => onProblem(t('attachments.preview.notImage'))}
        />
      )}
    </section>
  );
}
