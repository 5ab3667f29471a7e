/* Opens the page of an action that has no dialog. */
(() => {
  document.addEventListener('click', (event) => {
    const action = event.target.closest('[data-page-href]');
    if (action) window.clusterConsole.visit(action.dataset.pageHref, { control: action });
  });
})();
