/* Loads readings, such as processor and memory use. Frames do not contain them, because they change all the time. Elements
   with data-readings are filled when they appear, and updated every few seconds while they are visible and the page is
   connected. The address of the page contains the period that the user has chosen. */
(() => {
  const INTERVAL = 1e4;
  const requests = new WeakMap(); // the current request of each element: a new page fires several events at once
  const shownUrl = () => new URL(window.clusterConsole.address() + location.hash, location.href);
  const period = () => shownUrl().searchParams.get('span') ?? '';
  const load = async (element) => {
    const address = element.dataset.readings,
      span = period();
    if (requests.get(element)?.address === address && requests.get(element).span === span) return;
    const request = { address, span };
    requests.set(element, request);
    const seen = element.querySelector('[data-at]')?.dataset.at ?? '';
    try {
      const url = new URL(address, location.href);
      url.searchParams.set('at', seen);
      if (span) url.searchParams.set('span', span);
      const answer = await fetch(url, {
        headers: { 'X-Requested-With': 'live' },
        signal: AbortSignal.timeout(INTERVAL),
      });
      if (answer.status !== 200 || answer.redirected) return;
      const text = await answer.text();
      if (requests.get(element) !== request || element.dataset.readings !== address)
        return; /* another object has been selected */
      const fresh = element.cloneNode(false),
        isFirst = !element.firstChild;
      fresh.innerHTML = text;
      window.clusterConsole.holdLists?.(fresh);
      window.clusterConsole.morph(element, fresh, { inside: true }); /* the focus stays */
      window.htmx.process(element);
      window.clusterConsole.writeTimes(element);
      if (isFirst && location.hash === '#usage') element.querySelector('#usage')?.scrollIntoView();
    } catch {
      /* not connected: the page shows this in the band at the top */
    } finally {
      if (requests.get(element) === request) requests.delete(element);
    }
  };
  /* Whether an element was filled after the page was loaded. Updates of the page contain it empty, and must not empty it. */
  const source = (element) =>
    element.getAttribute?.('data-readings') ??
    element.getAttribute?.('data-processors') ??
    element.getAttribute?.('data-picture') ??
    (element.matches?.('.forecast-panel') ? element.getAttribute('hx-post') : null);
  /* If only the parameters of its address have changed, its content stays until the new one is there: nothing jumps. */
  const follow = (old, fresh) => {
    const address = fresh.dataset?.readings;
    if (!address || !old.firstChild || old.dataset.readings?.split('?')[0] !== address.split('?')[0]) return false;
    old.dataset.readings = address;
    old.querySelector('[data-at]')?.setAttribute('data-at', '');
    load(old);
    return true;
  };
  window.clusterConsole.isFilled = (old, fresh) =>
    source(old) !== null && (source(old) === source(fresh) || follow(old, fresh));
  const loadVisible = (selector) => {
    if (document.hidden || document.body.matches('.stale, .actions-off')) return;
    for (const element of document.querySelectorAll(`[data-readings]${selector}`))
      if (element.checkVisibility()) load(element);
  };
  const fill = () => loadVisible(':empty'),
    update = () => loadVisible('');
  document.addEventListener('click', (event) => {
    const choice = event.target.closest('[data-span]');
    if (!choice) return;
    const address = shownUrl();
    address.searchParams.set('span', choice.dataset.span);
    window.clusterConsole.setAddress(address);
    /* What is shown is of another period, and must not count as the latest */
    const element = choice.closest('[data-readings]');
    element.querySelector('[data-at]').dataset.at = '';
    load(element);
  });
  for (const name of ['live:frame', 'htmx:afterSettle']) document.addEventListener(name, fill);
  document.addEventListener('visibilitychange', update);
  setInterval(update, INTERVAL);
  fill();
})();
