/* The bell shows how many notices are new in this browser. Opening the list marks all of them as read. */
(() => {
  const bell = document.querySelector('[data-bell]'),
    list = document.getElementById('notices');
  if (!bell) return;
  const count = bell.querySelector('[data-bell-count]');
  /* A copy has its own bell: reading it must not mark notices of real clusters as read. */
  const storageKey = bell.dataset.bell ? `noticed-${bell.dataset.bell}` : 'noticed';
  const notices = () => [...list.querySelectorAll('[data-notice]')];
  const latest = () => {
    const numbers = {};
    for (const {
      dataset: { notice, number },
    } of notices())
      numbers[notice] = Math.max(numbers[notice] || 0, Number(number));
    return numbers;
  };
  /* The time of the newest notice is stored, too: a page with older data must not undo what another page has marked. */
  const newestTime = () => Math.max(0, ...[...list.querySelectorAll('time')].map((time) => Date.parse(time.dateTime)));
  let readHere = {}; /* if the browser blocks storage, only this page knows what was read */
  const stored = () => {
    try {
      return JSON.parse(localStorage[storageKey] || '{}');
    } catch {
      return readHere;
    }
  };
  const markAsRead = () => {
    if ((stored().at || 0) > newestTime()) return;
    readHere = { ...stored(), ...latest(), at: newestTime() };
    try {
      localStorage[storageKey] = JSON.stringify(readHere);
    } catch {
      /* storage is blocked */
    }
  };
  /* With a new database, the server counts from one again. Stored numbers above its latest one are then ignored. */
  const isNew = (notice, read, numbers) =>
    Number(notice.dataset.number) > Math.min(read[notice.dataset.notice] || 0, numbers[notice.dataset.notice]);
  /* Announce a new notice once on every page, except operations: frames.js announces them. */
  let announced = latest();
  const textOf = (notice) => [...notice.querySelectorAll('b, .muted')].map((part) => part.textContent).join('. ');
  const announceNew = () => {
    const [first] = notices().filter(
      ({ dataset: { notice, number } }) => notice !== 'operation' && Number(number) > (announced[notice] || 0),
    );
    announced = latest();
    if (!first) return;
    const number = first.dataset.number;
    const firstText = textOf(first);
    /* A role can run again before its failure is read aloud. */
    window.clusterConsole.announce?.(() => {
      const current = notices().find((notice) => notice.dataset.number === number);
      return current ? textOf(current) : firstText;
    });
  };
  /* The line "96 more clusters" of the tree shows the worst notice of those clusters. */
  const markUnlisted = () => {
    const badge = document.querySelector('[data-more-badge]');
    if (!badge) return;
    const isListed = (notice) => document.getElementById(notice.closest('section').id.replace('notices-', 'tree-'));
    const marks = notices()
      .filter((notice) => !isListed(notice))
      .map((notice) => notice.querySelector('.state'));
    const withTone = (tone) => marks.find((mark) => mark.classList.contains(tone));
    const tone = ['tone-crit', 'tone-unk', 'tone-warn'].find(withTone);
    badge.hidden = !tone;
    document.querySelector('[data-more-word]').textContent = tone ? withTone(tone).textContent : '';
    if (!tone) return;
    badge.className = `tree-badge ${tone}`;
    badge.replaceChildren(withTone(tone).querySelector('.shape').cloneNode(true));
  };
  const render = () => {
    markUnlisted();
    const read = stored(),
      numbers = latest(),
      open = list.matches(':popover-open');
    const fresh = notices().filter((notice) => isNew(notice, read, numbers));
    for (const notice of fresh) notice.classList.add('new');
    if (open) markAsRead();
    count.textContent = fresh.length;
    count.hidden = open || !fresh.length;
    bell.setAttribute('aria-label', count.hidden ? bell.dataset.none : `${bell.dataset.new}: ${fresh.length}`);
  };
  list.addEventListener('toggle', (event) => {
    if (event.newState === 'open') window.clusterConsole?.writeTimes(list);
    else for (const notice of notices()) notice.classList.remove('new');
    render();
  });
  document.addEventListener('htmx:oobAfterSwap', (event) => {
    if (event.target === document.body || event.target.id?.startsWith('notices-')) {
      render();
      announceNew();
    }
  });
  /* A page without live updates removes what the user has acknowledged itself. */
  list.addEventListener('htmx:afterRequest', ({ target, detail }) => {
    if (document.getElementById('at') || detail.xhr.status !== 204) return;
    const notice = target.closest('[data-notice]');
    if (notice?.parentElement.children.length > 1) notice.remove();
    else target.closest('.notice-list').replaceChildren();
    render();
  });
  document.addEventListener('page:shown', ({ detail }) => {
    render();
    if (!detail.isKept) announceNew();
  });
  addEventListener('storage', (event) => {
    if (event.key === storageKey) render();
  });
  render();
})();
