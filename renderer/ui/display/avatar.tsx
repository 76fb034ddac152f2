import { Pencil, UserRound } from 'lucide-react';
import { createContext, useContext } from 'react';
import {
  initials,
  type PeerColour,
  type PeerMark,
  peerColour,
} from '../../../shared/domain/people/peer-colour.ts';
import { shownName } from '../../../shared/i18n/display-names.ts';
import { cx } from '../cx.ts';
import styles from './avatar.module.css';

/** The colours of the people who are present, by name. */
export const PresentColours = createContext<ReadonlyMap<string, PeerColour>>(new Map());

export interface AvatarProps {
  /** '' for who gave none. */
  readonly name: string;
  readonly size?: 'sm' | 'md' | 'lg' | undefined;
  /** Among people who are here together; without it, the name gives the colour. */
  readonly mark?: PeerMark | undefined;
  /** Not surely here: without the colour. */
  readonly faded?: boolean | undefined;
  /** A pen at the corner. */
  readonly writes?: boolean | undefined;
  readonly className?: string | undefined;
}

/** Initials on the person's colour, or the sign of a person. Decoration beside a written name. */
export function Avatar(props: AvatarProps) {
  const { name, size = 'md', mark } = props;
  const present = useContext(PresentColours).get(name);
  return (
    <span
      aria-hidden
      title={shownName(name)}
      className={cx(
        styles.avatar,
        props.faded ? styles.faded : styles[`peer${mark?.colour ?? present ?? peerColour(name)}`],
        mark?.ringed && !props.faded && styles.ringed,
        size !== 'md' && styles[size],
        props.className,
      )}
    >
      {name.trim() === '' ? <UserRound size="60%" /> : initials(name)}
      {props.writes && (
        <span className={styles.pen}>
          <Pencil size={8} strokeWidth={2.5} />
        </span>
      )}
    </span>
  );
}
