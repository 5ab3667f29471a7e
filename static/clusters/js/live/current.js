/* Keeps pages with a form current. Their statements also depend on what the user has entered, so that the server cannot send them with
   a frame. After a change of the cluster of main[data-current], the page asks for them again:
   - the effect of what is entered, as after each entry, if the form shows one;
   - otherwise the whole page. Entries, the focus and the order of lines stay. */
(() => {
  const MIN_PAUSE = 2e3,
    PAUSE_FACTOR = 5 /* pages that take the server long are asked for less often */,
    TIMEOUT = 60e3,
    TYPED = 'input:not([type="hidden"]), textarea, select',
    BOXES = '[type="checkbox"], [type="radio"]';
  const { isChanged, merge } = window.clusterConsole;
  const findMain = () => document.querySelector('main[data-current]');
  if (!findMain()) return;

  /* Only the part of the position that belongs to this cluster */
  const readMark = () =>
    document
      .getElementById('at')
      ?.dataset.position.split(' ')
      .find((mark) => mark.startsWith(`${findMain().dataset.current}:`));

  /* After a refused request, the page contains the entries as the server returned them. */
  const findEntries = (part) =>
    [...part.querySelectorAll(TYPED)].filter((field) => 'entered' in findMain().dataset || isChanged(field));

  const copyEntries = (fields, fresh) => {
    for (const field of fields) {
      const isBox = field.matches(BOXES);
      const same = [...fresh.querySelectorAll(TYPED)].find(
        (each) => each.name === field.name && (!isBox || each.value === field.value),
      );
      if (same) same[isBox ? 'checked' : 'value'] = field[isBox ? 'checked' : 'value'];
    }
  };

  /* Put the new lines into the order that the page has: the user may have changed it, and nothing moves under the mouse. */
  const copyOrder = (old, fresh) => {
    const lists = fresh.querySelectorAll('[data-order]');
    for (const [number, list] of old.querySelectorAll('[data-order]').entries()) {
      const lines = new Map([...(lists[number]?.children ?? [])].map((line) => [line.dataset.name, line]));
      for (const line of [...list.children]) if (!lines.has(line.dataset.name)) line.remove();
      const known = [...list.children].map((line) => lines.get(line.dataset.name));
      lists[number]?.prepend(...known);
    }
  };

  /* The user has done nothing, so these requests must not keep the session from ending. */
  const askAgain = (form) => form.dispatchEvent(new CustomEvent('change', { detail: { isAutomatic: true } }));
  document.addEventListener('htmx:configRequest', ({ detail }) => {
    if (detail.triggeringEvent?.detail?.isAutomatic) detail.headers['X-Requested-With'] = 'live';
  });

  const load = async () => {
    const options = { headers: { 'X-Requested-With': 'live' }, signal: AbortSignal.timeout(TIMEOUT) };
    const url = location.href;
    const answer = await fetch(url, options);
    const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
    const old = findMain(),
      fresh = page.querySelector('main[data-current]');
    if (!answer.ok || !fresh || url !== location.href) return;
    const entries = findEntries(old);
    copyEntries(entries, fresh);
    copyOrder(old, fresh);
    for (const reason of 'entered' in old.dataset ? old.querySelectorAll('.note[role="alert"]') : [])
      fresh.querySelector('.page-header')?.after(reason.cloneNode(true));
    merge(old, fresh, {
      keepsAttribute: (name, element) =>
        name === 'data-entered' || (name === 'aria-disabled' && element.matches('[data-order] button')),
      /* Hidden fields contain what the user has seen, so that the server recognizes changes by others. */
      keepsElement: (element) =>
        element.matches('[data-counts], [data-kept], .forecast-panel') ||
        (entries.length > 0 && element.matches('[type="hidden"]') && !element.closest('[data-order]')),
    });
    document.dispatchEvent(new Event('page:updated'));
    for (const form of old.querySelectorAll('form:not([hx-trigger])')) askAgain(form);
  };

  const ask = async () => {
    const form = findMain().querySelector('form[hx-trigger*="input"]');
    if (form && findEntries(form).length) askAgain(form);
    else await load();
  };

  let shown = readMark(),
    isBusy = false;
  const update = async () => {
    const mark = readMark();
    if (isBusy || document.hidden || !mark || mark === shown) return;
    isBusy = true;
    const began = Date.now();
    try {
      await ask();
      shown = mark;
    } catch {
      /* The server does not respond. live.js says so, and the next frame tries again. */
    }
    setTimeout(
      () => {
        isBusy = false;
        update();
      },
      Math.max(MIN_PAUSE, (Date.now() - began) * PAUSE_FACTOR),
    );
  };
  document.addEventListener('live:frame', update);
  document.addEventListener('visibilitychange', update);
})();
