import { useState } from 'react';
import { errorText } from '../../shared/i18n/translate.ts';

export interface Submit {
  /** Stays true after a success, since the form then closes. */
  readonly busy: boolean;
  /** Why the last attempt failed, or ''. */
  readonly problem: string;
  readonly submit: (act: () => unknown) => Promise<void>;
}

/** The state of a form whose work takes time and may fail. */
export function useSubmit(describe: (error: unknown) => string = errorText): Submit {
  const [state, setState] = useState({ busy: false, problem: '' });
  const submit: Submit['submit'] = async (act) => {
    setState({ busy: true, problem: '' });
    try {
      await act();
    } catch (error) {
      setState({ busy: false, problem: describe(error) });
    }
  };
  return { ...state, submit };
}
