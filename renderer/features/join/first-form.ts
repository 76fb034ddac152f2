// The name field of an invite link, shown while the app is still on its way. This runs outside the bundle and imports
// nothing (build/first-script.ts). The Join page takes its place, with what was typed (use-first-form.ts).

export const FIRST_WORDS = [
  'share.join.title',
  'share.join.leadBrowser',
  'share.join.leadPlainHttp',
  'common.yourName',
  'common.yourNameHint',
  'share.join.submit',
  'app.opening',
] as const;

export type FirstWords = Readonly<Record<(typeof FIRST_WORDS)[number], string>>;

/** `catalogs` are by language. It is copied as text, so it uses nothing outside itself. */
export function showFirstForm(catalogs: Readonly<Record<string, FirstWords>>): void {
  const root = document.getElementById('root');
  // With a service worker the app is here already.
  if (!root || root.firstChild || !/^#\/join\/./.test(location.hash) || navigator.serviceWorker?.controller)
    return;
  try {
    // A browser that has joined a meeting has a name, and needs no form if it is a member (use-first-form.ts).
    if (localStorage.getItem('quorum:has-joined')) return;
  } catch {
    // Storage is blocked, which the app will report.
  }
  const languages = navigator.languages.map((locale) => locale.toLowerCase().split(/[-_]/)[0] ?? '');
  const language = languages.find((each) => each in catalogs) ?? 'en';
  const words = catalogs[language];
  if (!words) return;
  const add = <K extends keyof HTMLElementTagNameMap>(
    parent: Element,
    tag: K,
    properties: Partial<HTMLElementTagNameMap[K]> = {},
  ): HTMLElementTagNameMap[K] => parent.appendChild(Object.assign(document.createElement(tag), properties));

  const form = add(add(root, 'main', { id: 'first-form', lang: language }), 'form');
  add(form, 'h1', { textContent: words['share.join.title'] });
  add(form, 'p', {
    textContent: words[isSecureContext ? 'share.join.leadBrowser' : 'share.join.leadPlainHttp'],
  });
  // Room for the invite, so that the field does not jump when that is shown.
  add(form, 'hr', { ariaHidden: 'true' });
  const field = add(form, 'div');
  add(field, 'label', { textContent: words['common.yourName'], htmlFor: 'first-name' });
  const name = add(field, 'input', { id: 'first-name', autocomplete: 'name', pattern: '.{0,120}' });
  add(field, 'small', { id: 'first-hint', textContent: words['common.yourNameHint'] });
  name.setAttribute('aria-describedby', 'first-hint');
  const join = add(form, 'button', { textContent: words['share.join.submit'], ariaLive: 'polite' });
  // The app may come between the two halves of a click.
  form.onpointerdown =
    form.onpointerup =
    form.onpointercancel =
    form.onpointerleave =
      ({ type, target }) => name.toggleAttribute('data-pressing', type === 'pointerdown' && target === join);
  // Typing on takes a press back. Without a name it still counts, since this browser may have one stored.
  form.onsubmit = form.oninput = (event: Event) => {
    event.preventDefault();
    const isJoining = name.toggleAttribute('data-joining', event.type === 'submit');
    join.textContent = words[isJoining && name.value ? 'app.opening' : 'share.join.submit'];
    if (!name.value) name.focus();
  };
  name.focus();
}
