/* What a user has entered into the filter of a list is applied in the end: a failed request is repeated, and the links of
   the list take along entries that the server has not seen yet. */
(() => {
  const RETRY_PAUSE = 1e3;
  const LINKS = '#list :is(.header-row, #chips, #resort, #more) a[href]';
  const OF_LINK = ['sort', 'chip', 'at'];
  const OF_SELECTION = ['sel', 'tab', 'period', 'cause'];
  const page = window.clusterConsole;
  let hasFailed = false;
  let timer = 0;

  const isFilter = ({ detail }) => detail.target?.id === 'list-body';

  function reset() {
    hasFailed = false;
    clearTimeout(timer);
    timer = 0;
  }

  function retry() {
    reset();
    document.querySelector('#filter [name="q"]')?.dispatchEvent(new Event('retry'));
  }

  const noteFailure = (event) => (hasFailed ||= isFilter(event));
  for (const name of ['htmx:sendError', 'htmx:timeout']) document.addEventListener(name, noteFailure);
  document.addEventListener('htmx:afterRequest', (event) => event.detail.xhr.status >= 500 && noteFailure(event));
  document.addEventListener('htmx:beforeRequest', (event) => isFilter(event) && reset());
  document.addEventListener('page:left', (event) => {
    if (hasFailed) event.preventDefault(); /* the rows do not belong to the entries */
    reset();
  });
  document.addEventListener('live:frame', () => {
    if (hasFailed) timer ||= setTimeout(retry, RETRY_PAUSE);
  });

  /* Give these parameters the values that they have in `source`. Return whether any was different. */
  function copy(names, source, query) {
    let isDifferent = false;
    for (const name of names) {
      const values = source.getAll(name).filter(Boolean);
      if (values.join() === query.getAll(name).join()) continue;
      isDifferent = true;
      query.delete(name);
      for (const value of values) query.append(name, value);
    }
    return isDifferent;
  }

  function completeLink(event) {
    const link = event.target.closest?.(LINKS);
    const form = document.getElementById('filter');
    if (!link || !form) return;
    const query = new URLSearchParams(link.search);
    const fields = [...form.elements].map((field) => field.name).filter((name) => !OF_LINK.includes(name));
    if (copy(fields, new FormData(form), query)) query.delete('offset');
    if (link.closest('.header-row, #resort'))
      copy(OF_SELECTION, new URL(page.address(), location.href).searchParams, query);
    link.search = query;
  }

  // Only when a link is about to be used, because live updates replace the links.
  for (const name of ['pointerdown', 'click']) addEventListener(name, completeLink, true);
})();
