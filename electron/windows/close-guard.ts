// Between the user's wish to close a window and its end: the page is asked to store what it has, and to back up. A page
// that cannot, or does not answer, never loses the user's text silently: the user decides. Knows no Electron.

export interface CloseGuard {
  /**
   * True when the window may close now; otherwise the page has been asked and will end it. An `urgent` close, for a
   * shutdown or an update, is held up only by something unsaved or unsent.
   */
  mayClose(urgent?: boolean): boolean;
  /** A page that has never called this is not listening yet, and is not asked. */
  setUnsaved(unsaved: boolean): void;
  /** True while a shared meeting has changes that no other computer has: closing the window then asks the user. */
  setUnsent(unsent: boolean): void;
  /** The page's answer: true when everything is stored. */
  finish(stored: boolean): void;
  /** The page is gone (crashed, reloaded): what it said before counts no more. */
  forget(): void;
}

export interface CloseEffects {
  /** Asks the page to store what it has. */
  askPage(): void;
  /** Asks the user; true means: close anyway. */
  askUser(about: 'unsaved' | 'unsent'): Promise<boolean>;
  close(): void;
  /** The user keeps the window, so a quit that began with it is over too. */
  stay(): void;
  /** Runs `f` after the page's time to answer; gives back how to call that off. */
  later(f: () => void): () => void;
}

type State = 'open' | 'page-asked' | 'user-asked' | 'closing';

export function createCloseGuard(effects: CloseEffects): CloseGuard {
  let state: State = 'open';
  let listening = false;
  let unsaved = false;
  let unsent = false;
  let callOff = () => {};

  const close = () => {
    callOff();
    state = 'closing';
    effects.close();
  };
  const letUserDecide = async (about: 'unsaved' | 'unsent') => {
    callOff();
    state = 'user-asked';
    if (await effects.askUser(about)) {
      close();
    } else {
      state = 'open';
      effects.stay();
    }
  };
  const finish = (stored: boolean) => {
    if (state !== 'page-asked') return;
    if (stored && !unsent) close();
    else void letUserDecide(stored ? 'unsent' : 'unsaved');
  };

  return {
    mayClose: (urgent = false) => {
      if (state === 'closing' || !(unsaved || unsent || (listening && !urgent))) return true;
      if (state !== 'open') return false;
      state = 'page-asked';
      // A backup that takes too long is no reason for a question: the next start completes it.
      callOff = effects.later(() => finish(!unsaved));
      if (listening) effects.askPage();
      else finish(true);
      return false;
    },
    setUnsaved: (value) => {
      listening = true;
      unsaved = value;
    },
    setUnsent: (value) => {
      unsent = value;
    },
    finish,
    forget: () => {
      callOff();
      listening = false;
      unsaved = false;
      unsent = false;
      if (state === 'page-asked') close();
    },
  };
}
