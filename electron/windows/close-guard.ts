// Between the user's wish to close a window and its end: the page is asked to store what it has, and to back up. A page
// that cannot, or does not answer, never loses the user's text silently: the user decides. Knows no Electron.

/** Why the user is asked. Only `unsaved` would lose anything; the others are warnings. */
export type CloseQuestion = 'unsaved' | 'guests' | 'unsent';

export interface CloseGuard {
  /**
   * True when the window may close now; otherwise the page has been asked and will end it. An `urgent` close, for a
   * shutdown or an update, is held up only by something unsaved.
   */
  mayClose(urgent?: boolean): boolean;
  /** A page that has never called this is not listening yet, and is not asked. */
  setUnsaved(unsaved: boolean): void;
  /** True while a shared meeting has changes that no other computer has: closing the window then asks the user. */
  setUnsent(unsent: boolean): void;
  /** True while others are in a meeting that this computer hosts: quitting then asks the user. */
  setGuests(hasGuests: boolean): void;
  /** Nobody is there to answer a warning: the next close gives none, and one that is on screen counts as accepted. */
  waiveWarnings(): void;
  /** The page's answer: true when everything is stored. */
  finish(stored: boolean): void;
  /** The page is gone (crashed, reloaded): what it said before counts no more. */
  forget(): void;
}

export interface CloseEffects {
  /** Asks the page to store what it has. */
  askPage(): void;
  /** Asks the user; true means: close anyway. `signal` withdraws the question. */
  askUser(about: CloseQuestion, signal: AbortSignal): Promise<boolean>;
  /** Whether this close also ends the app, and with it the meetings that it hosts. */
  endsHosting(): boolean;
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
  let hasGuests = false;
  let isWaived = false;
  let shownWarning: AbortController | null = null;
  let callOff = () => {};

  const warning = (): CloseQuestion | null => {
    if (isWaived) return null;
    if (hasGuests && effects.endsHosting()) return 'guests';
    return unsent ? 'unsent' : null;
  };
  const close = () => {
    callOff();
    state = 'closing';
    effects.close();
  };
  const letUserDecide = async (about: CloseQuestion) => {
    callOff();
    state = 'user-asked';
    const question = new AbortController();
    shownWarning = about === 'unsaved' ? null : question;
    const isAccepted = await effects.askUser(about, question.signal);
    shownWarning = null;
    if (isAccepted || question.signal.aborted) {
      close();
    } else {
      state = 'open';
      isWaived = false;
      effects.stay();
    }
  };
  const finish = (stored: boolean) => {
    if (state !== 'page-asked') return;
    const question = stored ? warning() : 'unsaved';
    if (question) void letUserDecide(question);
    else close();
  };
  const waiveWarnings = (): void => {
    isWaived = true;
    shownWarning?.abort();
  };

  return {
    mayClose: (urgent = false) => {
      const mustWait = unsaved || (!urgent && (listening || warning() !== null));
      if (state === 'closing' || !mustWait) return true;
      if (urgent) waiveWarnings();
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
    setGuests: (value) => {
      hasGuests = value;
    },
    waiveWarnings,
    finish,
    forget: () => {
      callOff();
      listening = false;
      unsaved = false;
      unsent = false;
      hasGuests = false;
      if (state === 'page-asked') close();
    },
  };
}
