import { createElement, Fragment, type ReactNode } from 'react';
import type { MessageKey } from '../../shared/i18n/message.ts';
import { currentTranslator } from '../../shared/i18n/translate.ts';
import { isolateValues } from './bidi.ts';

type RichValues = Readonly<Record<string, ReactNode | ((content: ReactNode[]) => ReactNode)>>;

/** Like `t`, but a value may be an element, and a function renders a tag such as `<b>…</b>`. */
export function rich(key: MessageKey, values: RichValues): ReactNode {
  const parts = currentTranslator().compile(key).formatToParts<ReactNode>(isolateValues(values));
  return createElement(Fragment, null, ...parts.map(({ value }) => value));
}
