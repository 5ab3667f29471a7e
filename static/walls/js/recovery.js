/* Status walls run for months on screens without a user. This script loads the page again after errors and updates. */
(() => {
  const RETRY = 60e3,
    QUIET = 10e3 /* without a change, before the page is loaded again for a new version */,
    MAX_CHECK_DELAY = 20e3;
  const { isLost } = window.wall;

  /* After a restart the server may have another version. Its scripts and styles then have other addresses. The page is loaded
     again only after the server has answered, and while nothing is changing. */
  const assets = (page) =>
    [...page.querySelectorAll('link[href], script[src]')]
      .map((each) => each.getAttribute(each.src === undefined ? 'href' : 'src'))
      .join();
  const request = async () => {
    const answer = await fetch(location.href, { headers: { 'X-Requested-With': 'live' }, cache: 'no-store' });
    return answer.ok ? new DOMParser().parseFromString(await answer.text(), 'text/html') : null;
  };
  const loaded = assets(document),
    loadedZone = document.getElementById('wall-counts').dataset.zone;
  let shownText = '',
    changedAt = Date.now(),
    isOutdated = false,
    wasLost = false,
    retriedAt = Date.now();
  const checkVersion = async () => {
    const fresh = await request().catch(() => null);
    if (fresh?.getElementById('at') && assets(fresh) !== loaded) isOutdated = true;
  };
  const recover = async () => {
    const wasRefused = ['refused', 'large', 'many'].some(
      (name) => !document.querySelector(`[data-band="${name}"]`).hidden,
    );
    if (wasLost && !isLost()) setTimeout(checkVersion, Math.random() * MAX_CHECK_DELAY);
    wasLost = isLost();
    if (isOutdated && !isLost() && Date.now() - changedAt > QUIET) {
      isOutdated = false;
      if (await request().catch(() => null)) location.reload();
    } else if (wasLost && wasRefused && Date.now() - retriedAt > RETRY) {
      retriedAt = Date.now();
      if (await request().catch(() => null)) location.reload();
    }
  };

  document.addEventListener('live:frame', () => {
    const settings = document.getElementById('wall-counts'),
      page = document.documentElement,
      { cause, down } = document.getElementById('wall-answer').dataset;
    /* Times are written in the zone and language with which the page was loaded. */
    if (settings.dataset.zone !== loadedZone || settings.lang !== page.lang) isOutdated = true;
    if (`${cause} ${down}` !== shownText) changedAt = Date.now();
    shownText = `${cause} ${down}`;
    /* A screen that was connected until now shows immediately that its access was revoked. */
    retriedAt = 0;
  });
  window.clusterConsole.everySecond(recover);
})();
