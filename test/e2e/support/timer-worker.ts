/** A script that makes an open meeting believe that it is hidden, until its timer worker has answered once. */
export const HIDE_UNTIL_WORKER_ANSWERS = `void (() => {
  const Original = Worker;
  window.Worker = class extends Original {
    constructor(url, options) {
      super(url, options);
      if (!String(url).includes('timer-worker')) return;
      window.Worker = Original;
      this.addEventListener('message', () => {
        delete document.visibilityState;
        window.hasWorkerAnswered = true;
      });
    }
  };
  Object.defineProperty(document, 'visibilityState', { value: 'hidden', configurable: true });
  document.dispatchEvent(new Event('visibilitychange'));
})()`;
