/* Loads the page again when the console has another version (live.js finds that out), unless this would lose input. */
(() => {
  const PAUSE = 15e3 /* between two such loads, because a proxy may send the next one to an old process again */,
    REQUEST_TIMEOUT = 60e3,
    LOADED_AT = 'new-version-at',
    FORMS = 'form[method="post" i], form[hx-post]';
  const edited = new Set();
  document.addEventListener('input', (event) => {
    const form = event.target.closest(FORMS);
    if (form) edited.add(form);
  });

  /* Whether the element is in an open dialog, or in a form that the user has changed. These may still be sent. */
  const holdsInput = (element) => Boolean(element.closest('dialog[open]')) || edited.has(element.closest(FORMS));
  /* A canvas is the screen of a virtual machine. */
  const hasInput = () =>
    Boolean(document.querySelector('dialog[open], canvas:focus')) || [...edited].some((form) => form.isConnected);
  const isTooSoon = () => {
    try {
      if (Math.abs(Date.now() - Number(sessionStorage.getItem(LOADED_AT))) < PAUSE) return true;
      sessionStorage.setItem(LOADED_AT, Date.now());
      return false;
    } catch {
      return performance.now() < PAUSE; /* the browser allows no storage */
    }
  };

  /* Only after the server has answered with a page, so that a wall never shows the error page of a proxy. */
  const loadNewVersion = async () => {
    if (hasInput() || isTooSoon()) return;
    const options = { headers: { 'X-Requested-With': 'live' }, signal: AbortSignal.timeout(REQUEST_TIMEOUT) };
    const answer = await fetch(location.href, options).catch(() => null);
    if (answer?.status < 500 && !hasInput()) location.reload();
  };

  window.clusterConsole = Object.assign(window.clusterConsole ?? {}, { holdsInput, loadNewVersion });
})();
