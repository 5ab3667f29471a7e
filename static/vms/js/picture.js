/* Loads the small picture of the selected machine's screen. Frames contain only its place, which is the same for all
   users. The entry Connect among the actions says whether this user may see it. */
(() => {
  const FIRST_AFTER = 500; /* so that passing a row reads no picture */
  const AGAIN_AFTER = 30e3;
  const TIME_LIMIT = 25e3;
  const page = window.clusterConsole;
  let watched = null; /* the element that gets pictures, with the URL and the version for which it does */
  let timer = 0;
  let request = null;

  const show = (content, { image = null, reason = '', title = reason }) => {
    content.querySelector('.picture-image').replaceChildren(...(image ? [image] : []));
    content.querySelector('#picture-reason').textContent = reason;
    content.title = title;
  };

  /* A canvas, because the content security policy allows no images from data. */
  const imageOf = async ({ png, drawing }) => {
    if (drawing) return document.createRange().createContextualFragment(drawing).firstElementChild;
    if (!png) return null;
    const bitmap = await createImageBitmap(new Blob([Uint8Array.from(atob(png), (byte) => byte.charCodeAt(0))]));
    const canvas = Object.assign(document.createElement('canvas'), { width: bitmap.width, height: bitmap.height });
    canvas.getContext('2d').drawImage(bitmap, 0, 0);
    bitmap.close();
    return canvas;
  };

  /* The header says that the request is no activity of the user. */
  const read = async (content, signal) => {
    try {
      const response = await fetch(content.dataset.picture, { headers: { 'X-Requested-With': 'live' }, signal });
      const answer = await response.json();
      return { ...answer, image: await imageOf(answer) };
    } catch {
      return { reason: content.dataset.failed };
    }
  };

  const load = async (content) => {
    const own = new AbortController();
    request = own;
    timer = setTimeout(() => own.abort(), TIME_LIMIT);
    const answer = await read(content, own.signal);
    if (request !== own) return;
    clearTimeout(timer);
    show(content, answer);
    timer = setTimeout(load, answer.again_ms ?? AGAIN_AFTER, content);
  };

  /* A browser has few connections to a server, so a slow picture must not keep one. */
  const stopLoading = () => {
    clearTimeout(timer);
    request?.abort();
    request = null;
  };

  const forget = () => {
    stopLoading();
    if (watched) show(watched.content, {});
    watched = null;
  };

  const watch = (content, version) => {
    const source = content.dataset.picture;
    const isSame = watched?.content === content && watched.source === source;
    if (isSame && watched.version === version) return;
    if (isSame) stopLoading();
    else {
      forget();
      show(content, {});
    }
    watched = { content, source, version };
    timer = setTimeout(load, FIRST_AFTER, content);
  };

  /* View as shows the actions of the other person, but no screens. */
  const mayConnect = () =>
    !document.getElementById('view-as') &&
    document.querySelector('#actions [data-act="open-screen"]:not([aria-disabled])') !== null;

  const update = () => {
    const root = document.getElementById('picture');
    if (root) root.hidden = !mayConnect();
    const content = root?.querySelector('[data-picture]');
    if (!content) return forget();
    const isConnected = !document.body.matches('.stale, .actions-off');
    const selected = page.selected();
    const isSelected = selected.length === 1 && selected[0] === root.dataset.role;
    if (isConnected && isSelected && !document.hidden && content.checkVisibility())
      return watch(content, root.dataset.version);
    forget();
    return show(content, { reason: isConnected ? '' : content.dataset.disconnected });
  };

  /* Details and actions change one after the other. This runs after both, and before the browser paints. */
  let isPlanned = false;
  const planUpdate = () => {
    if (isPlanned) return;
    isPlanned = true;
    queueMicrotask(() => {
      isPlanned = false;
      update();
    });
  };
  for (const name of ['htmx:afterSettle', 'htmx:oobAfterSwap', 'list:selected', 'page:shown', 'visibilitychange'])
    document.addEventListener(name, planUpdate);
  window.addEventListener('resize', planUpdate);
  new MutationObserver(planUpdate).observe(document.body, { attributeFilter: ['class'] });
  document.addEventListener('page:left', forget);
  window.addEventListener('pagehide', forget);
  window.addEventListener('pageshow', planUpdate);
  update();
  document.documentElement.classList.add('knows-picture');
})();
