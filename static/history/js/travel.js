/* Shows other moments without leaving the page: moves the line of the time bar, and has the page follow it. The address is
   always that of the moment that the page shows. Moments are seconds since 1970, in cluster time. */
(() => {
  const ANSWER_WITHIN = 30e3,
    SLOW_AFTER = 400,
    DAY = 86400,
    EDGE = 0.08; /* of the bar: there the time is beside the line, not around it */
  const element = (id) => document.getElementById(id);
  const figure = (name) => Number(element('timebar').dataset[name]);
  const language = document.documentElement.lang === 'en' ? 'en-GB' : document.documentElement.lang;
  const { timeZone } = element('timebar').dataset;
  const CLOCK = { timeStyle: 'medium', hourCycle: 'h23' },
    DATE = { day: 'numeric', month: 'short' };
  const [clock, day] = [CLOCK, DATE].map((parts) => new Intl.DateTimeFormat(language, { ...parts, timeZone }));
  const timeText = (second) => {
    const [text, date] = [clock, day].map((format) => format.format(second * 1e3));
    const isClear = figure('end') - figure('start') <= DAY && date === day.format(figure('at') * 1e3);
    return isClear ? text : `${date}, ${text}`;
  };
  const possible = (second) => Math.max(figure('first'), Math.min(figure('now'), Math.floor(second)));
  const entries = () => [...document.querySelectorAll('#moments [data-entry]')];

  const setCaption = (...texts) => {
    for (const [place, part] of [...element('time-caption').children].entries()) part.textContent = texts[place] ?? '';
  };
  const say = (sentence) => {
    element('time-said').textContent = sentence;
  };

  /* Move the line, its time and the sentence. The line stays there until `release` gives it back to the page. */
  let line = null;
  const moveLine = (second) => {
    line = second;
    const share = (second - figure('start')) / (figure('end') - figure('start')),
      flag = element('time-flag'),
      text = timeText(second);
    flag.setAttribute('x', `${100 * Math.max(0, Math.min(1, share))}%`);
    flag.classList.toggle('dated', text.length > 8);
    flag.classList.toggle('at-start', share < EDGE);
    flag.classList.toggle('at-end', share > 1 - EDGE);
    flag.lastElementChild.textContent = text;
    for (const id of ['time-seek', 'time-days']) element(id).value = Math.floor(second);
  };
  const describe = (second) => {
    const isInBar = figure('start') <= second && second < figure('end');
    const last = isInBar && entries().findLast((entry) => Number(entry.dataset.second) <= second);
    setCaption(...(last ? [...last.children].map((part) => part.textContent) : [timeText(second)]));
  };
  const release = () => {
    line = null;
  };

  /* The present address, because the user may have selected or filtered something since the page came. */
  const addressOf = (second, bar = element('timebar').dataset.address) => {
    const address = new URL(location.href),
      own = new URL(bar, location.href).searchParams;
    for (const name of ['bar', 'left', 'at']) {
      address.searchParams.delete(name);
      if (own.has(name)) address.searchParams.set(name, own.get(name));
    }
    address.searchParams.set('at', new Date(second * 1e3).toISOString().replace(/\.\d+/, ''));
    return address.pathname + address.search.replaceAll('%3A', ':');
  };
  const writeAddress = () => history.replaceState(history.state, '', addressOf(figure('at')));

  /* The first page of a browser is in the zone of the cluster, because the server did not know the person's yet. */
  const writeBrowserTime = () => {
    const note = element('browser-time'),
      at = figure('at') * 1e3;
    if (!note) return;
    const [time, date] = [CLOCK, DATE].map((parts) => new Intl.DateTimeFormat(language, parts).format(at));
    const own = date === day.format(at) ? time : `${date}, ${time}`;
    note.hidden = own === clock.format(at);
    note.textContent = note.dataset.text.replace('{time}', own).replace('{zone}', timeZone);
  };

  const replace = (fresh) => {
    const speed = element('time-speed').value;
    /* The body keeps its attributes, and the ages of the new content count from this one. */
    if (fresh.body.dataset.moment) document.body.dataset.moment = fresh.body.dataset.moment;
    window.clusterConsole.replacePage(fresh);
    document.title = fresh.title;
    element('time-speed').value = speed;
    writeAddress();
    writeBrowserTime();
    /* A field with the focus keeps its value when the page changes. */
    for (const id of ['time-seek', 'time-days']) element(id).value = figure('at');
    if (line !== null) moveLine(line);
    document.dispatchEvent(new CustomEvent('moment:shown'));
  };

  /* Show a moment; `bar` is an address with another length of the bar. Return whether the page shows it now. */
  let request = null;
  const show = async (second, { bar, isQuiet = false } = {}) => {
    request?.abort();
    const own = (request = new AbortController()),
      address = addressOf(possible(second), bar);
    const status = (name) => element('timebar').dataset[name].replace('{time}', timeText(figure('at')));
    const slow = setTimeout(() => isQuiet || setCaption(timeText(second), '', status('loading')), SLOW_AFTER);
    try {
      const answer = await fetch(address, {
        signal: AbortSignal.any([own.signal, AbortSignal.timeout(ANSWER_WITHIN)]),
      });
      if (answer.status >= 500) throw new Error('the server is not ready');
      const fresh = new DOMParser().parseFromString(await answer.text(), 'text/html');
      if (own.signal.aborted) return false;
      /* Another kind of page: the user is signed out, or the object did not exist then. */
      if (!fresh.getElementById('timebar')) {
        location.assign(address);
        return false;
      }
      replace(fresh);
      return true;
    } catch {
      if (own.signal.aborted) return false;
      moveLine(figure('at'));
      release();
      setCaption('', status('failed'));
      say(status('failed'));
      return false;
    } finally {
      clearTimeout(slow);
    }
  };
  const cancel = () => request?.abort();

  writeAddress();
  writeBrowserTime();
  window.clusterConsole.travel = {
    figure,
    possible,
    entries,
    moveLine,
    describe,
    release,
    show,
    cancel,
    say,
    setCaption,
  };
})();
