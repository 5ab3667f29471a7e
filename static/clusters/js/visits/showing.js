/* Puts another page into the frame. Its content is new; in the bars and the tree, only what differs changes.

   Scripts forget the old page at "page:left", and find the new one at "page:shown". */
(() => {
  const KEPT_PAGES = 5;
  const KEPT_FOR = 600e3;
  const LASTING = 'menu submenu find keys terms explanation whole-reason dialog announcements request-bar'.split(' ');
  const SCROLLERS = 'html, #main, #list-body, #details';
  const page = window.clusterConsole;
  const { body } = document;
  const left = new Map(); /* by the mark of each entry of the history, oldest first */
  let shown = page.describePage(document);

  /* Return a selector that finds the control with the focus in another copy of this page. */
  const placeOfFocus = () => {
    const focused = document.activeElement;
    const heading = focused.closest('.header-row > *');
    if (focused.matches('[role="tab"]')) return '[role="tab"][aria-selected="true"]';
    if (heading) return `.header-row > :nth-child(${[...heading.parentElement.children].indexOf(heading) + 1}) a`;
    return focused.id ? `#${CSS.escape(focused.id)}` : '';
  };
  const scrollPositions = () =>
    [...document.querySelectorAll(SCROLLERS)].map(({ id, scrollLeft, scrollTop }) => ({ id, scrollLeft, scrollTop }));
  const scrollTo = (positions) => {
    for (const { id, scrollLeft, scrollTop } of positions)
      if (scrollLeft || scrollTop)
        (id ? document.getElementById(id) : document.documentElement)?.scrollTo(scrollLeft, scrollTop);
  };

  /* Without the marks that a timer or a response would have removed. */
  const copyOfBody = () => {
    const copy = body.cloneNode(true);
    for (const row of copy.querySelectorAll('.row.gone')) row.remove();
    for (const marked of copy.querySelectorAll('[data-changed].row, [data-busy]'))
      for (const name of ['data-changed', 'data-busy', 'aria-busy']) marked.removeAttribute(name);
    return copy;
  };

  /* Back shows a page as it was left, like the browser's own cache, and the websocket then brings it up to date. A script
     cancels the event if the page is in the middle of something. */
  const leave = () => {
    for (const dialog of document.querySelectorAll('dialog[open]')) dialog.close();
    for (const popover of document.querySelectorAll(':popover-open')) popover.hidePopover();
    const record = { address: page.address(), at: Date.now(), scrolled: scrollPositions(), focus: placeOfFocus() };
    const mayKeep = document.dispatchEvent(new Event('page:left', { cancelable: true }));
    page.stopScripts();
    if (mayKeep) record.content = { ...shown, body: copyOfBody() };
    left.delete(page.shownMark());
    left.set(page.shownMark(), record);
    for (const old of [...left.values()].slice(0, -KEPT_PAGES)) old.content = null;
    for (const mark of [...left.keys()].slice(0, -history.length)) left.delete(mark);
    return record;
  };

  /* Return the copy of the page that the browser's history names now, if there is one. */
  const keptPage = () => {
    const record = left.get(history.state?.page);
    const isUsable = record?.address === location.pathname + location.search && Date.now() - record.at < KEPT_FOR;
    return isUsable && !body.matches('.stale, .actions-off') ? record.content : null;
  };

  const swap = (fresh) => {
    const isSameCluster = body.dataset.cluster === fresh.dataset.cluster;
    const replaced = isSameCluster ? '#main, #actions, #outcome' : '#main, #actions, #outcome, #tray, #strip';
    for (const part of body.querySelectorAll(replaced)) part.remove();
    page.morph(body, fresh, {
      keepsAttribute: (name, element) => !element.matches('[role="treeitem"]') && page.isOwnAttribute(name, element),
      keepsElement: (old) => LASTING.includes(old.id),
    });
    window.htmx.process(body);
  };

  /* The focus stays in the tree and on its tabs, as in a desktop program. */
  const moveFocus = (place) => {
    if (document.activeElement.closest('#treebox'))
      document.querySelector('#treebox [aria-current]')?.closest('[role="treeitem"]').focus();
    if (document.activeElement.closest('#tree, #page-tabs, [data-open-tree]')) return;
    if (place) document.querySelector(place)?.focus({ preventScroll: true });
    if (place && document.activeElement.matches(place)) return;
    const main = document.getElementById('main');
    main.tabIndex = -1;
    main.focus({ preventScroll: true });
    main.addEventListener('blur', () => main.removeAttribute('tabindex'), { once: true });
  };

  /* isNew: the page gets its own entry in the history. isKept: it is a copy from `keptPage`. */
  const showPage = (content, url, { isNew, isKept = false }) => {
    const previous = leave();
    page.enterHistory(url, { isNew });
    const before = left.get(page.shownMark());
    left.delete(page.shownMark());
    const isSamePath = previous.address.split('?')[0] === location.pathname;
    shown = { ...content, body: null };
    document.title = content.title;
    document.documentElement.scrollTo(0, 0);
    page.applySheets(content.sheets);
    swap(content.body);
    document.dispatchEvent(new CustomEvent('page:shown', { detail: { isKept } }));
    page.startScripts(content.scripts);
    window.htmx.trigger(body, 'htmx:afterSettle', {});
    scrollTo(before?.scrolled ?? []);
    moveFocus(before?.focus ?? (isSamePath ? previous.focus : ''));
    document.getElementById('announcements').textContent = document.title;
  };

  Object.assign(page, { showPage, keptPage });
})();
