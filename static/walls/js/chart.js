/* The chart at the foot: the roles that are down during an outage and ten minutes afterwards, otherwise the day's processor use. */
(() => {
  const { show, text, measure, runs, rounded } = window.wall;
  const OUTAGE_STAYS = 600,
    QUARTER = 900,
    AXIS = 30,
    SCALE = { width: 76, top: 14 },
    MIN_HEIGHT = 100,
    LENGTHS = [1, 2, 5, 10, 20, 30, 60, 120, 240, 480, 720, 1440].map((minutes) => minutes * 60);
  const timeText = (seconds) => window.clusterConsole.clock.format(seconds * 1e3).slice(0, 5);

  /* Return the labels of the times that do not run into the title or each other. */
  const axis = (title, times, xOf, { width, height }) => {
    let free = measure(title, 22) + 50;
    const labels = times.map((at) => {
      if (xOf(at) < free || xOf(at) > width - 34) return null;
      free = xOf(at) + 90;
      return text(timeText(at), xOf(at), height - 6, 22, { anchor: 'middle', look: 'quiet' });
    });
    return [text(title, 0, height - 6, 22, { look: 'quiet', width }), ...labels];
  };

  const day = ({ day: values, dayEnds, now }, words, view) => {
    const bottom = view.height - AXIS,
      most = Math.ceil(Math.max(...values, now ?? 0, 20) / 10) * 10,
      width = view.width - SCALE.width - 8,
      /* The mean of the last quarter is stored a moment after its end. That is no gap. */
      all = [...(values.at(-1) === null ? values.slice(0, -1) : values), view.isLost || view.silent.size ? null : now],
      xOf = (at) => SCALE.width + ((at - dayEnds) / QUARTER / values.length + 1) * width,
      pointOf = (value, place) => [
        SCALE.width + ((place === all.length - 1 ? values.length : place) * width) / values.length,
        bottom - (value / most) * (bottom - SCALE.top),
      ];
    const found = runs(all, pointOf),
      quarters = values.map((_value, place) => dayEnds - (values.length - place) * QUARTER),
      hours = quarters.filter((at) => timeText(at).endsWith(':00') && timeText(at).slice(0, 2) % 3 === 0),
      title = all.at(-1) === null ? words.day : words.now.replace('{percent}', now);
    if (!found.length) return [];
    const [x, y] = pointOf(all.at(-1), all.length - 1);
    return [
      ['path', { class: 'scale', d: `M${SCALE.width} ${SCALE.top}h${width}` }],
      text(`${most} %`, 0, SCALE.top + 8, 22, { look: 'quiet' }),
      text('0 %', 0, bottom - 2, 22, { look: 'quiet' }),
      ...found.map((run) => ['path', { class: 'area', d: `M${run[0][0]} ${bottom}L${run.join('L')}V${bottom}z` }]),
      ...found.map((run) => ['path', { class: 'edge', d: `M${run.join('L')}` }]),
      all.at(-1) !== null && ['circle', { class: 'dot', cx: x, cy: y, r: 7 }],
      ...axis(title, hours, xOf, view),
    ];
  };

  const outage = ({ causes, steps, isKnown, acknowledged }, words, view, now) => {
    const [began] = steps[0],
      [last, down] = steps.at(-1),
      lasted = Math.max(now, last) - began,
      length = LENGTHS.find((seconds) => seconds >= lasted) ?? lasted,
      most = Math.max(...steps.map(([, count]) => count), 1),
      [left, top, bottom] = [measure(words.down, 22) + 70, 40, view.height - AXIS],
      xOf = (at) => rounded(left + ((at - began) / length) * (view.width - left - 80)),
      yOf = (count) => rounded(bottom - (count / most) * (bottom - top));
    const end = xOf(began + lasted),
      line = `M${left} ${bottom}${steps.map(([at, count]) => `H${xOf(at)}V${yOf(count)}`).join('')}`,
      events = [...causes, [down || !isKnown ? 0 : last, words.over], [acknowledged, words.acknowledged]];
    let free = 0;
    const labels = events
      .filter(([at]) => at >= began)
      .sort(([one], [other]) => one - other)
      .flatMap(([at, label]) => {
        const x = Math.max(xOf(at) + 10, free);
        free = x + measure(label, 24) + 24;
        return [
          ['path', { class: 'event', d: `M${xOf(at)} ${x > xOf(at) + 10 ? 34 : 6}V${bottom}` }],
          text(label, x, 26, 24, { width: view.width - x }),
        ];
      });
    const step = Math.max(60, length / 5),
      times = Array.from({ length: 6 }, (_time, place) => (Math.ceil(began / step) + place) * step);
    return [
      ['path', { class: 'event', d: `M0 ${bottom}H${view.width}` }],
      ['path', { class: 'outage-area', d: `${line}H${end}V${bottom}z` }],
      ...labels,
      ['path', { class: 'outage-edge', d: down ? `${line}H${end}` : line }],
      !down && isKnown && ['path', { class: 'edge', d: `M${xOf(last)} ${bottom}H${end}` }],
      text(String(most), left - 12, top + 12, 32, { weight: 680, anchor: 'end', look: 'is-critical' }),
      down !== most &&
        (down || isKnown) &&
        text(String(down), end + 12, Math.min(yOf(down) + 11, bottom - 4), 32, {
          weight: 680,
          look: down ? 'is-critical' : 'name',
        }),
      ...axis(words.down, times, xOf, view),
    ];
  };

  /* Return whether the chart changes with time. */
  const drawChart = (drawing, view) => {
    const found = JSON.parse(document.getElementById('wall-outage').dataset.drawn || 'null'),
      now = (view.isLost ? window.clusterConsole.lastMessage() : view.now) / 1e3,
      isRecent = Boolean(found) && (found.steps.at(-1)[1] > 0 || now - found.steps.at(-1)[0] < OUTAGE_STAYS);
    let parts = [];
    if (view.height >= MIN_HEIGHT && isRecent) parts = outage(found, drawing.dataset, view, now);
    else if (view.height >= MIN_HEIGHT && view.readings) parts = day(view.readings, drawing.dataset, view);
    show(drawing, parts.filter(Boolean));
    return isRecent;
  };

  Object.assign(window.wall, { drawChart });
})();
