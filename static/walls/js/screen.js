/* Requests the code of a new screen every few seconds. After the approval, the answer is the wall. */
(() => {
  const INTERVAL = 2e3,
    TIMEOUT = 10e3,
    VALID_FOR = 600 /* seconds */,
    RELOAD_AFTER = 60e3;
  const { now, clock, setText, everySecond } = window.clusterConsole;
  const find = (id) => document.getElementById(id);
  const form = find('request'),
    loadedAt = Date.now();
  let shown = '',
    lastAnswer = Date.now();

  const pixels = (size) => Math.round(size * devicePixelRatio);
  const resolution = `${pixels(screen.width)} × ${pixels(screen.height)}`;
  form.elements.resolution.value = resolution;
  setText(find('resolution'), ` · ${resolution}`);

  /* Without a connection there is no code, because nobody knows whether it still works. */
  const showLost = (isLost) => {
    setText(find('lost-since'), clock.format(lastAnswer + now() - Date.now()));
    find('lost').hidden = !isLost;
    if (isLost) find('code').replaceChildren();
    if (isLost) shown = '';
  };
  const show = (html) => {
    if (html === shown) return;
    shown = html;
    find('code').replaceWith(new DOMParser().parseFromString(html, 'text/html').getElementById('code'));
    tick();
  };
  const request = async () => {
    const options = { method: 'POST', body: new FormData(form), signal: AbortSignal.timeout(TIMEOUT) };
    try {
      const answer = await fetch(location.href, { ...options, headers: { 'X-Requested-With': 'live' } });
      if (answer.redirected) {
        location.replace(answer.url);
        return;
      }
      if (!answer.ok) throw new Error(answer.status);
      show(await answer.text());
      lastAnswer = Date.now();
      showLost(false);
    } catch {
      showLost(true);
      /* The cookies of this page may have been deleted: a new page gets new ones. */
      if (Date.now() - loadedAt > RELOAD_AFTER && (await fetch(location.href).catch(() => null))?.ok) location.reload();
    }
    setTimeout(request, INTERVAL);
  };

  const tick = () => {
    const [hours, minutes, seconds] = clock.format(now()).split(':');
    setText(find('minutes'), `${hours}:${minutes}`);
    setText(find('seconds'), seconds);
    const until = Date.parse(find('code').dataset.validUntil);
    if (Number.isNaN(until) || !find('code').firstElementChild) return;
    const left = Math.max(0, Math.round((until - now()) / 1e3));
    setText(document.querySelector('.left'), `${Math.floor(left / 60)}:${String(left % 60).padStart(2, '0')}`);
    document.querySelector('.expires .bar-used').setAttribute('width', left * (600 / VALID_FOR));
  };
  everySecond(tick);
  request();
})();
