/* Status walls run for months on screens without a user. This script fits the problems to the screen, shows a large warning
   when data is old, and reloads the page after errors and updates. */
(() => {
  const OLD_AFTER = 60e3 /* without an observation of a cluster */,
    FAR = 1.5 /* times the usual size of text: there is only room for clusters, problems and tiles */,
    PULSE = 10e3,
    RETRY = 60e3,
    QUIET = 10e3 /* without a change, before the page is loaded again for a new version */,
    MAX_CHECK_DELAY = 20e3;
  const { now, age, clock, setText, everySecond } = window.clusterConsole;
  const body = document.body,
    find = (id) => document.getElementById(id),
    settings = () => find('wall-counts').dataset,
    isLost = () => body.matches('.stale, .actions-off');
  const hide = (element, hidden) => {
    if (element.hidden !== hidden) element.hidden = hidden;
  };

  /* Clock, dimming at night, and a small shift each minute against burn-in */
  const isNight = (time, { dimFrom: from, dimUntil: until }) =>
    Boolean(from && until) && (from < until ? from <= time && time < until : from <= time || time < until);
  const keepTime = () => {
    const [hours, minutes, seconds] = clock.format(now()).split(':');
    setText(find('wall-minutes'), `${hours}:${minutes}`);
    setText(find('wall-seconds'), seconds);
    if (body.dataset.shift !== String(minutes % 4)) body.dataset.shift = minutes % 4;
    body.classList.toggle('night', isNight(`${hours}:${minutes}`, settings()));
  };

  /* How old the data is. The server names the last observation of each cluster at every heartbeat. */
  const seen = new Map();
  const readAges = () => {
    for (const pair of find('at').dataset.seen.split(' ').filter(Boolean)) {
      const [cluster, moment] = pair.split('=');
      seen.set(cluster, Date.parse(moment));
    }
  };
  const partsOf = (cluster) => document.querySelectorAll(`[data-cluster~="${cluster}"]`);
  const isSilent = (cluster, moment) => {
    const interval = Number(document.querySelector(`.wall-strip[data-cluster="${cluster}"]`)?.dataset.interval ?? 0);
    return now() - moment > Math.max(OLD_AFTER, 3e3 * interval);
  };
  const showAges = () => {
    /* live.js shows the band when messages are late, but a lost connection is known earlier. */
    if (isLost() && find('band').hidden) {
      for (const text of document.querySelectorAll('[data-band]')) text.hidden = text.dataset.band !== 'lost';
      find('band').hidden = false;
    }
    const shown = new Set([...find('at').dataset.position.split(' ')].map((mark) => mark.split(':')[0]));
    const silent = new Map(
      [...document.querySelectorAll('.wall-strip.is-old[data-since]')].map((strip) => [
        strip.dataset.cluster,
        Date.parse(strip.dataset.since),
      ]),
    );
    let oldest = Infinity;
    for (const [cluster, moment] of seen) {
      if (!shown.has(cluster)) {
        seen.delete(cluster);
        continue;
      }
      const isOld = !silent.has(cluster) && isSilent(cluster, moment);
      for (const part of partsOf(cluster)) part.classList.toggle('silent', isOld);
      if (isOld) silent.set(cluster, moment);
      else if (!silent.has(cluster)) oldest = Math.min(oldest, moment);
    }
    showSilent(silent);
    const label = find('wall-age');
    if (isLost()) setText(label, `${label.dataset.last} ${clock.format(window.clusterConsole.lastMessage())}`);
    else setText(label, oldest === Infinity ? '' : `${label.dataset.live}, ${age((now() - oldest) / 1e3)}`);
    setText(
      find('wall-old'),
      find('wall-old').dataset.text.replace('{age}', age((now() - window.clusterConsole.lastMessage()) / 1e3)),
    );
  };
  /* Name the cluster that does not respond, or their number, in a band across the screen. */
  const showSilent = (silent) => {
    const band = find('wall-silent');
    hide(band, !silent.size || isLost());
    if (band.hidden) return;
    const [first] = silent.keys(),
      since = Math.min(...silent.values()),
      name = silent.size === 1 && document.querySelector(`.wall-strip[data-cluster="${first}"] h2`)?.textContent,
      text = name
        ? band.dataset.one.replace('{cluster}', () => name)
        : band.dataset.many.replace('{count}', silent.size);
    setText(band.querySelector('b'), `${text} ${clock.format(since).slice(0, 5)}`);
    setText(band.querySelector('span'), find('wall-old').dataset.text.replace('{age}', age((now() - since) / 1e3)));
  };

  /* Show as many problems as fit, then how many more there are. */
  const fit = () => {
    const list = find('wall-problems');
    if (!list) return;
    const rows = [...list.querySelectorAll('.problem-row')],
      more = list.querySelector('.more');
    for (const row of rows) row.hidden = false;
    more.hidden = !Number(list.dataset.more);
    if (more.hidden && list.scrollHeight <= list.clientHeight) return;
    more.hidden = false;
    setText(more, more.dataset.all);
    const top = list.getBoundingClientRect().top,
      room = list.clientHeight - more.offsetHeight,
      bottoms = rows.map((row) => row.getBoundingClientRect().bottom - top);
    rows.forEach((row, place) => (row.hidden = bottoms[place] > room));
    const total = (found) => found.reduce((sum, row) => sum + Number(row.dataset.count || 1), 0),
      hidden = rows.filter((row) => row.hidden),
      count = total(hidden) + Number(list.dataset.more),
      known = total(hidden.filter((row) => row.matches('.acknowledged'))) + Number(list.dataset.acknowledged),
      text = known === 0 ? 'all' : known === count ? 'none' : 'some';
    more.hidden = count === 0;
    setText(more, more.dataset[text].replace('{count}', count).replace('{known}', known));
  };

  /* A cluster that has just become critical pulses for a moment. */
  let critical = null;
  const markCritical = () => {
    const strips = [...document.querySelectorAll('.wall-strip.crit')];
    for (const strip of critical ? strips : []) {
      if (critical.has(strip.dataset.cluster)) continue;
      strip.dataset.changed = '';
      setTimeout(() => delete strip.dataset.changed, PULSE);
    }
    critical = new Set(strips.map((strip) => strip.dataset.cluster));
  };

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
  const loaded = assets(document);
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
    const wasRefused = ['refused', 'many'].some((name) => !document.querySelector(`[data-band="${name}"]`).hidden);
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

  const update = () => {
    const { scale, zone } = settings(),
      page = document.documentElement;
    body.style.setProperty('--k', scale);
    body.classList.toggle('far', scale >= FAR);
    /* Times are written in the zone and language with which the page was loaded. */
    if (zone !== page.dataset.zone || find('wall-counts').lang !== page.lang) isOutdated = true;
    readAges();
    fit();
    markCritical();
    const text = `${find('wall-strips').textContent}${find('wall-problems')?.textContent}`;
    if (text !== shownText) changedAt = Date.now();
    shownText = text;
    tick();
  };
  const tick = () => {
    keepTime();
    showAges();
  };
  document.addEventListener('live:frame', update);
  /* A screen that was connected until now shows immediately that its access was revoked. */
  document.addEventListener('live:frame', () => (retriedAt = 0));
  addEventListener('resize', fit);
  document.fonts.ready.then(fit);
  update();
  everySecond(tick);
  everySecond(recover);
})();
