/* Shows the processor use of nodes, on the board, in the list and on dashboards. Frames do not contain it, because it changes all the time.
   One request returns the figures of all nodes, every ten seconds while the page is visible and connected. */
window.clusterConsole.eachPage(({ dataset, listen, repeat, signal }) => {
  const INTERVAL = 1e4,
    { address } = dataset;
  const gauges = new Map();
  let version = '',
    isLoading = false;

  /* An update of the page may contain new and therefore empty places. */
  const fill = () => {
    for (const place of document.querySelectorAll('[data-processors]')) {
      const gauge = gauges.get(place.dataset.processors);
      if (!gauge || place.innerHTML === gauge) continue;
      const fresh = place.cloneNode(false);
      fresh.innerHTML = gauge;
      window.clusterConsole.holdLists?.(fresh);
      window.clusterConsole.morph(place, fresh, { inside: true });
    }
  };
  const load = async () => {
    if (isLoading || document.hidden || document.body.matches('.stale, .actions-off, .past')) return;
    isLoading = true;
    try {
      const answer = await fetch(`${address}?at=${version}`, {
        headers: { 'X-Requested-With': 'live' },
        signal: AbortSignal.timeout(INTERVAL),
      });
      if (answer.status !== 200 || answer.redirected) return;
      const parts = new DOMParser().parseFromString(await answer.text(), 'text/html');
      if (signal.aborted) return;
      ({ version } = parts.querySelector('[data-version]').dataset);
      gauges.clear();
      for (const part of parts.querySelectorAll('[data-of]')) gauges.set(part.dataset.of, part.innerHTML);
      fill();
    } catch {
      /* not connected: the page shows this in the band at the top */
    } finally {
      isLoading = false;
    }
  };
  for (const name of ['live:frame', 'live:released', 'htmx:afterSettle']) listen(document, name, fill);
  listen(document, 'visibilitychange', load);
  repeat(load, INTERVAL);
  load();
});
