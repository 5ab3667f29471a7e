/* Opens the everyday pages without loading a new document. The server sends whole pages, and names those that share the
   frame. Whenever something is unusual, such as a refusal or another version, the browser loads the page itself. */
(() => {
  const PRESS_COUNTS_FOR = 1500;
  const LINKS = 'a[href]:not([target], [download], [hx-get], [hx-post], [aria-disabled="true"])';
  const page = window.clusterConsole;
  const dialog = document.getElementById('dialog');
  let pressed = null;
  let latest = null;

  const fitsPath = (path, pattern) => {
    const parts = path.split('/');
    const wanted = pattern.split('/');
    const fits = (part, place) => (wanted[place] === '*' ? part !== '' : part === wanted[place]);
    return parts.length === wanted.length && parts.every(fits);
  };
  const isLasting = (url) =>
    url.origin === location.origin &&
    !url.searchParams.has('at') &&
    page.lastingPaths.some((pattern) => fitsPath(url.pathname, pattern));
  /* A dialog may ask before it is left. */
  const mayVisit = (url) => isLasting(url) && !url.href.includes('#') && !dialog.open;

  const begin = (href) => {
    const controller = new AbortController();
    return { href, controller, at: Date.now(), result: page.requestPage(href, controller), end: () => {} };
  };
  const endLatest = () => {
    latest?.end();
    latest?.controller.abort();
    latest = null;
    page.hideWaiting();
  };
  const takePressed = (href) => {
    const early = pressed;
    pressed = null;
    if (early?.href === href && Date.now() - early.at < PRESS_COUNTS_FOR) return early;
    early?.controller.abort();
    return null;
  };

  const load = (href, { isNew }) => {
    if (isNew) location.assign(href);
    else if (href === location.href && location.hash) location.reload();
    else location.replace(href);
  };
  const show = (content, url, options) => {
    try {
      page.showPage(content, url, options);
    } catch (error) {
      location.reload();
      throw error;
    }
  };
  const stay = (failure) => {
    page.returnToShown();
    if (!failure) return;
    page.showFailure(failure.status, null, failure.text);
    if (document.body.matches('.stale')) page.announce(document.getElementById('band').innerText);
  };

  const open = async (href, { control, isNew }) => {
    const mine = takePressed(href) ?? begin(href);
    const openBefore = document.querySelector('dialog[open]');
    latest = mine;
    mine.end = page.showBusy(control, page.showWaiting);
    const { content, url, failure } = await mine.result;
    if (mine !== latest) return;
    endLatest();
    /* A late page does not replace a dialog that was opened meanwhile. */
    if (failure || [...document.querySelectorAll('dialog[open]')].some((one) => one !== openBefore)) stay(failure);
    else if (!content || page.isSending()) load(href, { isNew });
    else show(content, url, { isNew: isNew && url !== location.href });
  };

  /* Open a page. `control` is the link or button that the user has pressed. Without `isNew`, the page takes the place of
     the shown one in the history. */
  const visit = (address, { control = null, isNew = true } = {}) => {
    const url = new URL(address, location.href);
    endLatest();
    if (!isNew) page.returnToShown();
    if (mayVisit(url)) open(url.href, { control, isNew });
    else load(url.href, { isNew });
  };

  const linkOf = (event) => {
    const link = event.target.closest?.(LINKS);
    const isPlain = !(event.button || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey);
    return link instanceof HTMLAnchorElement && isPlain && mayVisit(new URL(link.href)) ? link : null;
  };
  /* People hold the button for about 0.1 s. In that time, the page arrives. */
  addEventListener('pointerdown', (event) => {
    const isEarly = event.pointerType === 'mouse' && !event.target.closest('[data-twist], [data-tab], [data-busy]');
    const link = isEarly && linkOf(event);
    pressed?.controller.abort();
    pressed = link ? begin(link.href) : null;
  });
  addEventListener('click', (event) => {
    const link = !event.defaultPrevented && linkOf(event);
    if (!link) return;
    event.preventDefault();
    visit(link.href, { control: link });
  });
  addEventListener('keydown', (event) => {
    if (event.key !== 'Escape' || !latest) return;
    endLatest();
    stay(null);
  });
  addEventListener('beforeunload', endLatest);

  addEventListener('popstate', () => {
    endLatest();
    if (!page.isBehindHistory()) {
      if (page.lastingPaths.length > 0) page.markEntry();
    } else if (page.lastingPaths.length === 0 || location.hash) load(location.href, { isNew: false });
    else if (!document.dispatchEvent(new Event('page:leaving', { cancelable: true }))) stay(null);
    else {
      dialog.close();
      const kept = page.isSending() ? null : page.keptPage();
      if (kept) show(kept, location.href, { isNew: false, isKept: true });
      else open(location.href, { control: null, isNew: false });
    }
  });

  if (page.lastingPaths.length > 0) page.markEntry();
  page.visit = visit;
})();
