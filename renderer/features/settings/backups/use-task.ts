import { useCallback, useState } from 'react';
import { errorText, t } from '../../../../shared/i18n/translate.ts';

export interface Task {
  readonly busy: boolean;
  /** What the last piece of work reported, or why it failed. */
  readonly message: string;
  run(work: () => Promise<string>): Promise<void>;
}

export function useTask(): Task {
  const [state, setState] = useState({ busy: false, message: '' });
  const run = useCallback(async (work: () => Promise<string>) => {
    setState({ busy: true, message: t('common.working') });
    setState({ busy: false, message: await work().catch(errorText) });
  }, []);
  return { ...state, run };
}
