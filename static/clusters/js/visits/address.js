/* The URL of the page that is shown. After Back, the browser names another page until that one has arrived, so each entry
   of the history has a mark. */
(() => {
  const inBrowser = () => location.pathname + location.search;
  let mark = history.state?.page ?? Math.random();
  let lastAddress = inBrowser();

  /* A link to a fragment adds an entry without a mark, which belongs to the same page. */
  const isBehindHistory = () => (history.state?.page ?? mark) !== mark;
  const address = () => (isBehindHistory() ? lastAddress : inBrowser());

  const setAddress = (url) => {
    const { pathname, search } = new URL(url, location.href);
    lastAddress = pathname + search;
    if (!isBehindHistory()) history.replaceState(history.state, '', url);
  };

  /* The history of htmx is disabled, so it ignores this attribute. */
  document.addEventListener('htmx:beforeSwap', ({ detail }) => {
    if (detail.shouldSwap && detail.requestConfig?.elt.matches('[hx-replace-url]'))
      setAddress(detail.pathInfo.finalRequestPath);
  });

  const markEntry = () => history.replaceState({ page: mark }, '');

  /* Make `url` that of the shown page, in a new entry of the history or in the current one. */
  const enterHistory = (url, { isNew }) => {
    mark = isNew ? Math.random() : (history.state?.page ?? mark);
    history[isNew ? 'pushState' : 'replaceState']({ page: mark }, '', url);
    lastAddress = inBrowser();
  };

  /* The page of the current entry will not be shown. */
  const returnToShown = () => {
    if (isBehindHistory()) history.pushState({ page: mark }, '', lastAddress);
  };

  window.clusterConsole = Object.assign(window.clusterConsole ?? {}, {
    address,
    setAddress,
    isBehindHistory,
    markEntry,
    enterHistory,
    returnToShown,
    shownMark: () => mark,
  });
})();
