/* Writes times in the time zone and language of the user, and updates ages. Fragments contain times as data, not as text.
   An unchanged page must use no processor time: only texts that differ are written, and none while the page is hidden. */
(() => {
  const sent = Date.parse(document.querySelector('meta[name="server-time"]').content);
  let clockDifference = sent - Date.now();
  /* A page may be open for months. Meanwhile the clock of its computer drifts, or is set. */
  const MAX_ERROR = 2e3;
  const setTime = (time) => {
    const found = Date.parse(time) - Date.now();
    if (Math.abs(found - clockDifference) > MAX_ERROR) clockDifference = found;
  };
  const language = document.documentElement.lang === 'en' ? 'en-GB' : document.documentElement.lang;
  const timeZone =
    document.documentElement.dataset.zone; /* of a status wall or an earlier moment; otherwise that of the browser */
  /* The server writes earlier moments as text, so it needs the zone too. An address gets a typed time in UTC. */
  const ownZone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  document.cookie = `time_zone=${ownZone}; path=/; max-age=31536000; samesite=lax`;
  const inUtc = (typed, timeZone) => {
    const read = (text) => Date.parse(`${text.replace(' ', 'T')}Z`),
      offset = (at) => read(new Date(at).toLocaleString('sv', { timeZone })) - at,
      near = read(typed) - offset(read(typed));
    return new Date(read(typed) - offset(near)).toISOString().replace(/\.\d+/, '');
  };
  document.addEventListener('formdata', ({ target: form, formData }) => {
    if (!form.dataset.typedZone) return;
    for (const { name, value } of form.querySelectorAll('input[type="datetime-local"]'))
      if (value) formData.set(name, inUtc(value, form.dataset.typedZone));
  });
  const clock = new Intl.DateTimeFormat(language, {
    hour: '2-digit',
    minute: '2-digit',
    second: '2-digit',
    hourCycle: 'h23',
    timeZone,
  });
  const short = new Intl.DateTimeFormat(language, { hour: '2-digit', minute: '2-digit', hourCycle: 'h23', timeZone });
  const day = new Intl.DateTimeFormat(language, { day: 'numeric', month: 'short', timeZone });
  const dated = new Intl.DateTimeFormat(language, {
    day: 'numeric',
    month: 'short',
    hour: '2-digit',
    minute: '2-digit',
    second: '2-digit',
    hourCycle: 'h23',
    timeZone,
  });
  const complete = new Intl.DateTimeFormat(language, {
    day: 'numeric',
    month: 'short',
    year: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
    timeZone,
  });
  const setText = (element, text) => {
    if (element.textContent !== text) element.textContent = text;
  };
  const setHidden = (element, hidden) => {
    if (element.hidden !== hidden) element.hidden = hidden;
  };
  const minute = 'min',
    hour = language === 'nl' ? 'u' : 'h',
    dayWord = 'd';
  const age = (seconds) => {
    const s = Math.max(0, Math.round(seconds));
    if (s < 60) return `${s} s`;
    if (s < 3600) return `${Math.floor(s / 60)} ${minute}`;
    if (s < 86400)
      return `${Math.floor(s / 3600)} ${hour} ${String(Math.floor(s / 60) % 60).padStart(2, '0')} ${minute}`;
    return `${Math.floor(s / 86400)} ${dayWord} ${Math.floor(s / 3600) % 24} ${hour}`;
  };
  /* Below a minute, ages grow in steps, because each new text repaints the page. Countdowns show every second. */
  const STEP_SECONDS = 10;
  const roughAge = (seconds) =>
    seconds < STEP_SECONDS
      ? `< ${STEP_SECONDS} s`
      : age(seconds < 60 ? Math.floor(seconds / STEP_SECONDS) * STEP_SECONDS : seconds);
  /* Status walls show only the largest unit */
  const briefAge = (seconds) => (seconds < 60 ? roughAge(seconds) : age(seconds).split(' ').slice(0, 2).join(' '));
  /* Heartbeats contain the time of the last observation of each cluster. Until the next one, it may look this much too old. */
  const FRESH_SECONDS = 20;
  const observationAge = (seconds) => (seconds < FRESH_SECONDS ? `< ${FRESH_SECONDS} s` : roughAge(seconds));
  const now = () => Date.now() + clockDifference;
  /* A simulated cluster has its own clock. Its strip contains a time of that clock, the time
     of the server at that moment, and the speed. */
  const clusterNow = (element) => {
    if (document.body.dataset.moment) return Date.parse(document.body.dataset.moment);
    const clockElement = element?.closest('[data-cluster-time]') || document.querySelector('#strip[data-cluster-time]');
    if (!clockElement) return now();
    return (
      Date.parse(clockElement.dataset.clusterTime) +
      (now() - Date.parse(clockElement.dataset.wallTime)) * Number(clockElement.dataset.speed || 1)
    );
  };
  /* While the clocks differ, times of the cluster are marked with "(cluster)", but not those of the console ("wall") */
  const isClockDifferent = (element) => !document.body.dataset.moment && Math.abs(clusterNow(element) - now()) > 60000;
  const isOtherDay = (at) => Math.abs(now() - at) > 864e5 || day.format(at) !== day.format(now());
  const write = (element) => {
    const at = Date.parse(element.getAttribute('datetime'));
    if (Number.isNaN(at)) return;
    const [, isMarked, show] = /^(cluster-)?(.*)$/.exec(element.dataset.show || 'clock');
    const old = (show === 'wall' || show === 'start' ? now() : clusterNow(element)) - at;
    const text =
      show === 'age'
        ? roughAge(old / 1000)
        : show === 'brief'
          ? briefAge(old / 1000)
          : show === 'wall-age'
            ? (element.dataset.seenOf ? observationAge : roughAge)((now() - at) / 1000)
            : show === 'left'
              ? age((at - clusterNow(element)) / 1000)
              : show === 'date' || show === 'day'
                ? (show === 'date' ? complete : day).format(at) +
                  (isMarked && isClockDifferent(element) ? ' (cluster)' : '')
                : show === 'start'
                  ? `${isOtherDay(at) ? `${day.format(at)} ` : ''}${short.format(at)}` +
                    (isMarked && isClockDifferent(element) ? ' (cluster)' : '')
                  : (Math.abs(old) > 72e6 || day.format(at) !== day.format(at + old) ? dated : clock).format(at) +
                    (show !== 'wall' && isClockDifferent(element) ? ' (cluster)' : '');
    setText(element, text);
    if (!element.title) element.title = new Date(at).toString();
  };
  const writeTick = (text) => {
    const at = Date.parse(text.dataset.at);
    setText(text, (text.dataset.show === 'day' ? day : short).format(at));
  };
  const writeClocks = (root) => {
    for (const clockElement of root.querySelectorAll('[data-face]:not([hidden] *)'))
      setText(clockElement, (clockElement.dataset.face === 'minutes' ? short : clock).format(clusterNow(clockElement)));
  };
  const writeAll = (root) => {
    if (root.matches?.('time[datetime]')) write(root);
    for (const element of root.querySelectorAll('time[datetime]')) write(element);
    for (const text of root.querySelectorAll('text[data-at]')) writeTick(text);
    showTimedElements(root);
    writeClocks(root);
  };
  const isForOthers = ({ dataset }) => 'onlyFor' in dataset && dataset.onlyFor !== document.body.dataset.user;
  /* Show elements until their time is over, such as the button Undo. Fragments contain them hidden, so this must happen
     immediately after each update: otherwise, they would disappear for a moment. */
  const showTimedElements = (root) => {
    for (const each of root.querySelectorAll('[data-until]'))
      setHidden(each, now() > Date.parse(each.dataset.until) || isForOthers(each));
    for (const each of root.querySelectorAll('[data-apart]')) setHidden(each, !isClockDifferent(each));
  };
  let clockDifferences = '';
  const tick = () => {
    for (const element of document.querySelectorAll(
      'time[data-show="age"], time[data-show="brief"], time[data-show="wall-age"], time[data-show="left"]',
    ))
      write(element);
    showTimedElements(document);
    writeClocks(document);
    const previous = clockDifferences;
    clockDifferences = [...document.querySelectorAll('[data-cluster-time]')].map(isClockDifferent).join();
    if (clockDifferences !== previous) writeAll(document);
  };
  /* Call functions every second while the page is visible, and immediately when it becomes visible again. */
  const callbacks = [];
  let timer = 0;
  const run = () => {
    for (const callback of callbacks) callback();
  };
  const everySecond = (callback) => callbacks.push(callback);
  const keepTime = () => {
    clearInterval(timer);
    if (document.hidden) return;
    run();
    timer = setInterval(run, 1000);
  };
  document.addEventListener('visibilitychange', keepTime);

  window.clusterConsole = Object.assign(window.clusterConsole || {}, {
    now,
    clusterNow,
    setTime,
    age,
    briefAge,
    clock,
    setText,
    everySecond,
    writeTimes: writeAll,
  });
  writeAll(document);
  everySecond(tick);
  keepTime();
  document.addEventListener('htmx:afterSettle', (event) =>
    writeAll(
      event.target.isConnected && event.target.querySelectorAll ? event.target.parentNode || document : document,
    ),
  );
  /* Only in the new element, because the start page contains many times */
  document.addEventListener('htmx:oobAfterSwap', (event) => writeAll(event.target));
})();
