// Shows a message when the app cannot start, so that nobody faces a blank page. It is served as it is, outside the
// bundle: keep to ES2017, because it must run in browsers that cannot parse the app.
(() => {
  const REQUIRED = {
    indexedDB: () => window.indexedDB,
    'Web Workers': () => window.Worker,
    'broadcast channels': () => window.BroadcastChannel,
    'Array.toSorted': () => Array.prototype.toSorted,
    'Intl.Segmenter': () => Intl.Segmenter,
    checkVisibility: () => Element.prototype.checkVisibility,
    'CSS highlights': () => CSS.highlights,
    'CSS subgrid': () => CSS.supports('grid-template-columns', 'subgrid'),
  };
  const BROWSERS = 'a current version of Chrome, Edge, Firefox or Safari';

  function isMissing(name) {
    try {
      return !REQUIRED[name]();
    } catch (_blocked) {
      return true;
    }
  }

  /** Leaves a running app alone. If the app starts after all, React replaces the message. */
  function show(title, advice, detail) {
    const root = document.getElementById('root');
    const form = document.getElementById('first-form');
    if (form) form.remove();
    if (root.firstChild) return;
    const box = root.appendChild(document.createElement('div'));
    box.setAttribute('role', 'alert');
    box.style.cssText = 'max-width:34em;margin:20vh auto;padding:0 1em;font:16px/2 system-ui,sans-serif';
    box.appendChild(document.createElement('h1')).textContent = title;
    box.appendChild(document.createElement('p')).textContent = advice;
    box.appendChild(document.createElement('small')).textContent = detail;
  }

  const hint = document.getElementById('not-loaded');
  if (hint) hint.remove();

  const missing = Object.keys(REQUIRED).filter(isMissing);
  if (missing.length > 0) {
    document.documentElement.setAttribute('data-unsupported', '');
    show('This browser is not supported', `Open this link in ${BROWSERS}.`, `Missing: ${missing.join(', ')}`);
  }

  // In the capture phase, because the error of a script that failed to load does not bubble.
  window.addEventListener(
    'error',
    (event) => {
      if (event.target !== window && event.target.tagName !== 'SCRIPT') return;
      const detail = event.message || 'A file could not be loaded.';
      show('Quorum could not start', `Reload the page, or open it in ${BROWSERS}.`, detail);
    },
    true,
  );
})();
