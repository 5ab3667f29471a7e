/* Draws the downtimes of an incident as bars. The axis ends with the last interruption of a role, so that a node that
   stays down does not shrink them. */
(() => {
  const TICK_SECONDS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200];
  const DAY_SECONDS = 86400;
  const MAX_TICKS = 5;
  const REDRAW_MS = 5000;
  const { clusterNow, age, everySecond, setText } = window.clusterConsole;
  let drawnAt = 0;

  const percent = (share) => `${(100 * share).toFixed(2)}%`;

  const drawAxis = (panel, seconds) => {
    /* Labels have whole minutes from one minute on. */
    const shortest = Math.max(seconds / MAX_TICKS, seconds > 75 ? 60 : 0);
    const step = TICK_SECONDS.find((tick) => tick >= shortest) ?? Math.ceil(shortest / DAY_SECONDS) * DAY_SECONDS;
    const labels = [];
    for (let tick = step; tick < 0.97 * seconds; tick += step) {
      const label = document.createElement('span');
      label.textContent = age(tick);
      label.style.left = percent(tick / seconds);
      labels.push(label);
    }
    panel.style.setProperty('--tick', percent(step / seconds));
    document.getElementById('downtime-axis').replaceChildren(...labels);
  };

  /* With seconds, like the downtimes that have ended. */
  const lasted = (seconds) => {
    const hasSeconds = seconds > 60 && seconds < 3600 && seconds % 60 > 0;
    return hasSeconds ? `${age(seconds)} ${age(seconds % 60)}` : age(seconds);
  };

  const draw = () => {
    drawnAt = clusterNow();
    for (const element of document.querySelectorAll('[data-counted-from]'))
      setText(element, lasted(Math.round((drawnAt - Date.parse(element.dataset.countedFrom)) / 1000)));
    const bars = [...document.querySelectorAll('#downtimes [data-began]')].map((element) => ({
      element,
      began: Date.parse(element.dataset.began),
      ended: element.dataset.ended ? Date.parse(element.dataset.ended) : drawnAt,
    }));
    if (bars.length === 0) return;
    const ofRoles = bars.filter(({ element }) => !element.closest('.origin'));
    const first = Math.min(...bars.map(({ began }) => began));
    const last = Math.max(first + 1000, ...(ofRoles.length > 0 ? ofRoles : bars).map(({ ended }) => ended));
    for (const { element, began, ended } of bars) {
      element.style.left = percent((began - first) / (last - first));
      element.style.width = percent(Math.max(0, Math.min(ended, last) - began) / (last - first));
      element.classList.toggle('longer', ended > last);
    }
    drawAxis(document.getElementById('downtimes'), (last - first) / 1000);
  };

  everySecond(() => {
    if (document.querySelector('#downtimes .ongoing') && clusterNow() - drawnAt >= REDRAW_MS) draw();
  });
  for (const name of ['htmx:oobAfterSwap', 'moment:shown']) document.addEventListener(name, draw);
  draw();
})();
