/* The page Tokens: a token is created only once, and its secret does not stay in the history of the browser. */
(() => {
  const created = document.getElementById('created-token');
  if (created) {
    /* Otherwise a reload would send the form again. */
    history.replaceState(null, '', created.dataset.list);
    addEventListener('pagehide', () => created.remove());
  }
  /* A double click would create two tokens, and show only the second one. */
  const form = document.getElementById('new-token');
  const button = form?.querySelector('button');
  form?.addEventListener('submit', () => (button.disabled = true));
  addEventListener('pageshow', () => button && (button.disabled = false));
})();
