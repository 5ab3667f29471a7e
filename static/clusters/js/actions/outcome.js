/* The result of a request for several objects, if some of them were refused. It stays until it is closed, or until the refused
   objects are requested again. */
(() => {
  const dialog = document.getElementById('dialog'),
    find = () => document.getElementById('outcome');
  const close = () => {
    const empty = document.createElement('div');
    empty.id = 'outcome';
    empty.hidden = true;
    find().replaceWith(empty);
  };
  document.addEventListener('htmx:afterSwap', (event) => {
    if (event.detail.target.id !== 'outcome') return;
    if (dialog.contains(event.detail.requestConfig?.elt)) dialog.close();
    find().focus({ preventScroll: true });
  });
  document.addEventListener('htmx:afterRequest', (event) => {
    const { xhr, elt } = event.detail;
    if (xhr?.status === 204 && find().contains(elt)) close();
  });
  document.addEventListener('click', (event) => {
    if (event.target.closest('[data-close-outcome]')) close();
  });
})();
