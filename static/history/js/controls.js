/* The controls of the time bar: dragging, steps, playing, keys, and its dialogs. */
(() => {
  const REST = 150,
    PAGE_EVERY = 500,
    QUIET_FOR = 2e3,
    TICK = 50,
    NEAR_PIXELS = 6,
    THUMB_PIXELS = 20;
  const { figure, possible, entries, moveLine, describe, release, show, cancel, say, setCaption } =
    window.clusterConsole.travel;
  const element = (id) => document.getElementById(id);
  const secondOf = (id) => Number(element(id).dataset.second ?? Infinity);

  /* Playing */
  let playing = null;
  const markPlaying = () => document.documentElement.classList.toggle('is-playing', playing !== null);
  const stop = () => {
    if (!playing) return;
    clearInterval(playing.timer);
    playing = null;
    markPlaying();
    cancel();
    moveLine(figure('at'));
    release();
  };
  const endAt = async (second, sentence, isInCaption) => {
    stop();
    moveLine(second);
    release();
    if (!(await show(second))) return;
    if (isInCaption) setCaption('', sentence);
    say(sentence);
  };
  const follow = async (own) => {
    const next = secondOf('next-change'),
      second = Math.floor(own.second);
    own.isLoading = true;
    const isShown = await show(second, { isQuiet: true });
    if (playing !== own) return;
    if (!isShown) stop();
    own.isLoading = false;
    own.shownAt = performance.now();
    if (second >= next) own.changedAt = own.shownAt;
  };
  const tick = () => {
    const now = performance.now(),
      speed = Number(element('time-speed').value),
      [change, incident] = ['next-change', 'next-incident'].map(secondOf);
    /* A hidden page gets few ticks, and must not jump. */
    playing.second += (speed * Math.min(now - playing.tickedAt, PAGE_EVERY)) / 1e3;
    playing.tickedAt = now;
    const isQuiet = !playing.isLoading && now - playing.changedAt > QUIET_FOR;
    if (isQuiet) playing.second = Math.max(playing.second, Math.min(change, incident, figure('now') + speed) - speed);
    if (playing.second >= incident) endAt(incident, element('next-incident').dataset.text);
    else if (playing.second >= figure('now')) endAt(figure('now'), element('timebar').dataset.ended, true);
    else {
      moveLine(playing.second);
      const isDue = !playing.isLoading && now - playing.shownAt >= PAGE_EVERY;
      if (isDue && Math.floor(playing.second) !== figure('at')) follow(playing);
    }
  };
  const playOrPause = () => {
    if (playing) stop();
    else if (!element('time-play').ariaDisabled) {
      const now = performance.now();
      playing = { second: figure('at'), tickedAt: now, shownAt: now, changedAt: now, timer: setInterval(tick, TICK) };
      markPlaying();
    }
  };

  /* Steps wait for each other, because each page says where the next step leads. */
  let steps = Promise.resolve(),
    waiting = 0,
    rest = 0;
  const step = (destination) => {
    stop();
    clearTimeout(rest);
    if (waiting > 3) return; /* a key that is held down */
    waiting += 1;
    steps = steps.then(async () => {
      const { second, bar } = destination();
      if (Number.isFinite(second)) {
        moveLine(possible(second));
        release();
        const isShown = await show(second, { bar });
        /* The slider with the focus is read anyway. */
        if (isShown && document.activeElement !== element('time-seek'))
          say(element('time-seek').getAttribute('aria-valuetext'));
      }
      waiting -= 1;
    });
  };
  const toLink = (link) => ({
    second: Date.parse(new URL(link.getAttribute('href'), location.href).searchParams.get('at')) / 1e3,
    bar: link.getAttribute('href'),
  });
  const toButton = (id) => () => ({ second: secondOf(id) });
  const toLength = (distance) => () => {
    const lengths = [...document.querySelectorAll('#timebar .time-lengths a')];
    const link = lengths[lengths.findIndex((length) => length.ariaCurrent) + distance];
    return link ? toLink(link) : {};
  };

  /* Dragging. Near a change, the line goes to that change; near an incident, to the incident. */
  const snapped = (slider) => {
    const second = Number(slider.value),
      near = (NEAR_PIXELS * (slider.max - slider.min)) / (slider.clientWidth - THUMB_PIXELS);
    const distance = (entry) => Math.abs(entry.dataset.second - second);
    const close = entries()
      .filter((entry) => distance(entry) <= near)
      .sort((one, other) => distance(one) - distance(other));
    const best = close.find((entry) => entry.dataset.entry === 'incident') ?? close[0];
    return best ? Number(best.dataset.second) : second;
  };
  let isPointing = false;
  document.addEventListener('pointerdown', (event) => {
    isPointing = event.target.matches('.time-seek');
    if (isPointing) stop();
  });
  document.addEventListener('input', ({ target }) => {
    if (!target.matches('.time-seek')) return;
    const isUpper = target.id === 'time-seek';
    const chosen = isUpper && isPointing ? snapped(target) : Number(target.value);
    /* At its end, the bar would move under the pointer. */
    const second = possible(isPointing ? Math.min(chosen, target.max - 1) : chosen);
    stop();
    cancel();
    moveLine(second);
    describe(second);
    clearTimeout(rest);
    rest = setTimeout(() => {
      release();
      show(second);
    }, REST);
  });

  const KEYS = {
    ArrowLeft: (event) => (event.shiftKey ? () => ({ second: figure('at') - 1 }) : toButton('previous-change')),
    ArrowRight: (event) => (event.shiftKey ? () => ({ second: figure('at') + 1 }) : toButton('next-change')),
    PageUp: () => toButton('previous-incident'),
    PageDown: () => toButton('next-incident'),
    '+': () => toLength(1),
    '=': () => toLength(1),
    '-': () => toLength(-1),
    Home: () => () => ({ second: figure('first') }),
  };
  const HALF_DAY = 43200;
  const DAY_KEYS = { ArrowLeft: -HALF_DAY, ArrowDown: -HALF_DAY, ArrowRight: HALF_DAY, ArrowUp: HALF_DAY };
  document.addEventListener(
    'keydown',
    (event) => {
      const { key, target } = event;
      isPointing = false;
      if (!target.closest?.('#timebar') || target.matches('select')) return;
      if (event.ctrlKey || event.altKey || event.metaKey) return;
      if (target.id === 'time-days' && key in DAY_KEYS) step(() => ({ second: figure('at') + DAY_KEYS[key] }));
      else if (key in KEYS) step(KEYS[key](event));
      else if (key === 'End') element('time-now').click();
      else if (key === ' ' && target.id !== 'time-play') playOrPause();
      else return;
      event.preventDefault();
    },
    true,
  );

  const closeDialogs = () => {
    for (const dialog of document.querySelectorAll('.time-dialog[open]')) dialog.close();
  };
  document.addEventListener('click', (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    const link = event.target.closest('a[data-opens], :is(#timebar, .time-dialog) a[href]:not(#time-now, .lane-label)');
    if (event.target.closest('#time-play')) playOrPause();
    if (!link) return;
    event.preventDefault();
    stop();
    if (!link.closest('#moments .time-lengths')) closeDialogs();
    if (link.dataset.opens) {
      const dialog = element(link.dataset.opens);
      dialog.showModal();
      dialog.querySelector('.moments [aria-current] a')?.focus();
    } else if (link.matches('#timebar .time-steps a')) step(toButton(link.id));
    else if (!link.hasAttribute('data-closes')) {
      const destination = toLink(link);
      step(() => destination);
    }
  });
})();
