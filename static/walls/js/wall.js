/* Keeps a status wall current: its clock, the size of its texts, and its drawings. Nothing is drawn while nothing changes. */
(() => {
  const READINGS_EVERY = 30e3,
    READINGS_OLD_AFTER = 120e3,
    CHART_EVERY = 5e3,
    PULSE = 3e3,
    SCALES = { least: 0.6, far: 1.25, most: 2 },
    LEAST_FIT = 0.55,
    LEAST_HEADLINE_FIT = 0.25,
    MAX_COLUMN_SHARE = 0.3;
  const { now, clock, setText, everySecond } = window.clusterConsole;
  const { isLost, showAges, readClusters, drawMap, drawChart, isOutlineOver, forgetWidths } = window.wall;
  const body = document.body,
    find = (id) => document.getElementById(id),
    settings = () => find('wall-counts').dataset,
    scale = () => Math.min(Math.max(Number(settings().scale), SCALES.least), SCALES.most);
  let clusters = readClusters(),
    silent = new Set(),
    readings = null,
    readAt = 0,
    chartDueAt = Infinity;

  /* Clock, dimming at night, and a small shift each minute against burn-in */
  const isNight = (time, { dimFrom: from, dimUntil: until }) =>
    Boolean(from && until) && (from < until ? from <= time && time < until : from <= time || time < until);
  const keepTime = () => {
    const time = clock.format(now()).slice(0, 5),
      shift = String(time.slice(3) % 4),
      label = find('wall-age'),
      zone = document.documentElement.dataset.zone.split('/').at(-1).replaceAll('_', ' '),
      isUrgent = isLost() || silent.size > 0 || find('wall-answer').matches('.down, .critical, .unknown');
    setText(find('wall-minutes'), time);
    setText(
      label,
      isLost() || (silent.size && !window.clusterConsole.readsAnyCluster())
        ? label.dataset.lost
        : label.dataset.live.replace('{zone}', zone),
    );
    if (body.dataset.shift !== shift) body.dataset.shift = shift;
    body.classList.toggle('night', isNight(time, settings()) && !isUrgent);
  };

  /* A long text gets smaller letters, and then a second line if its style sheet uses `--wrap`. */
  const fitTexts = (selector) => {
    const texts = [...document.querySelectorAll(selector)];
    for (const text of texts) text.removeAttribute('style');
    const fits = texts.map((text) => (text.clientWidth ? text.clientWidth / text.scrollWidth : 1));
    texts.forEach((text, place) => {
      if (fits[place] >= 1) return;
      const least = text.matches('h1') ? LEAST_HEADLINE_FIT : LEAST_FIT;
      text.style.setProperty('--fit', Math.max(fits[place] - 0.02, least));
      text.style.setProperty('--wrap', 'normal');
    });
  };

  /* Give this part of all lines the same width. A very long text takes room only from its own line. */
  const alignColumn = (selector, property) => {
    body.style.removeProperty(property);
    const lines = find('wall-lines');
    const widths = [...lines.querySelectorAll(selector)].map((part) => part.getBoundingClientRect().width);
    const usual = widths.filter((width) => width <= lines.clientWidth * MAX_COLUMN_SHARE);
    body.style.setProperty(property, `${Math.max(0, ...usual)}px`);
  };

  /* Return the size of a drawing in its own pixels, which grow with the distance of the viewers. */
  const viewOf = (drawing, factor) => {
    const pixel = (parseFloat(getComputedStyle(document.documentElement).fontSize) / 10) * factor,
      { width, height } = drawing.getBoundingClientRect(),
      view = { width: Math.floor(width / pixel), height: Math.floor(height / pixel) };
    drawing.setAttribute('viewBox', `0 0 ${view.width} ${view.height}`);
    return { ...view, readings: settings().readings ? readings : null, silent, now: now(), isLost: isLost() };
  };
  const showChart = () => {
    chartDueAt = drawChart(find('wall-chart'), viewOf(find('wall-chart'), 1)) ? Date.now() + CHART_EVERY : Infinity;
  };
  let drawnFor = '';
  const condition = () => `${isLost()} ${[...silent]}`;
  const draw = () => {
    drawnFor = condition();
    body.style.setProperty('--k', scale());
    body.classList.toggle('far', scale() >= SCALES.far);
    body.classList.toggle('with-lines', find('wall-lines').children.length > 0);
    fitTexts('.answer :is(h1, .headline, .why, dt, dd)');
    alignColumn('.person', '--person-width');
    body.style.removeProperty('--title-width');
    fitTexts('.wall-lines .sign + b');
    alignColumn('.sign + b', '--title-width');
    fitTexts('.wall-lines .sign + b + span');
    drawMap(find('wall-drawing'), clusters, viewOf(find('wall-drawing'), scale()));
    showChart();
    find('wall-key').hidden = !find('wall-drawing').querySelector('.load-0, .load-1, .load-2, .load-3, .load-4');
  };

  /* A new outage pulses for a moment. */
  const outageOf = (answer) => (answer.matches('.down') ? answer.dataset.cause || 'without incident' : '');
  let outage = outageOf(find('wall-answer'));
  const markOutage = () => {
    const present = outageOf(find('wall-answer'));
    if (present && present !== outage && outage !== 'without incident') {
      body.classList.add('new-outage');
      setTimeout(() => body.classList.remove('new-outage'), PULSE);
    }
    outage = present;
  };

  const loadReadings = async () => {
    const options = { headers: { 'X-Requested-With': 'live' }, signal: AbortSignal.timeout(READINGS_EVERY) },
      isWanted = settings().readings && !isLost() && !document.hidden;
    const found =
      isWanted &&
      (await fetch(settings().readings, options)
        .then((answer) => answer.json())
        .catch(() => null));
    if (found) readAt = Date.now();
    const next = found || (isLost() || Date.now() - readAt < READINGS_OLD_AFTER ? readings : null);
    if (JSON.stringify(next) === JSON.stringify(readings)) return;
    readings = next;
    draw();
  };

  const tick = () => {
    silent = showAges(clusters);
    keepTime();
    if (drawnFor !== condition() || isOutlineOver(now())) draw();
    else if (Date.now() > chartDueAt) showChart();
  };

  /* A heartbeat changes none of these parts. */
  const changes = new MutationObserver(() => (hasChanged = true));
  let hasChanged = false;
  for (const id of ['wall-answer', 'wall-map', 'wall-lines', 'wall-outage', 'wall-counts'])
    changes.observe(find(id), {
      subtree: true,
      childList: true,
      characterData: true,
      attributeFilter: ['data-drawn', 'data-scale', 'class'],
    });
  document.addEventListener('live:reloaded', () => (hasChanged = true));
  document.addEventListener('live:frame', () => {
    if (changes.takeRecords().length || hasChanged) {
      hasChanged = false;
      clusters = readClusters();
      drawnFor = '';
      markOutage();
    }
    tick();
  });
  addEventListener('resize', draw);
  document.fonts.addEventListener('loadingdone', () => {
    forgetWidths();
    draw();
  });
  tick();
  everySecond(tick);
  loadReadings();
  setInterval(loadReadings, READINGS_EVERY);
})();
