/* Requests a whole page, with the style sheets and scripts that this document lacks. */
(() => {
  const TIME_LIMIT = 60e3;
  const page = window.clusterConsole;
  const files = new Map();

  const sheetsOf = (root) => [...root.head.querySelectorAll('link[rel="stylesheet"]')];
  const hrefOf = (sheet) => sheet.getAttribute('href');
  const findSheet = (href) => sheetsOf(document).find((sheet) => hrefOf(sheet) === href);

  /* Scripts hold on to the bell, the language and the user, so two pages share a frame only if these are the same. */
  const frameOf = (root) => {
    const { lang, dataset } = root.documentElement;
    return [dataset.version, lang, root.body.dataset.user, Boolean(root.getElementById('notices'))].join();
  };
  const lastingPaths = (root) => root.querySelector('meta[name="lasting-pages"]')?.content.split(' ') ?? [];
  const fitsFrame = (root) =>
    lastingPaths(root).length > 0 && frameOf(root) === frameOf(document) && !root.querySelector('#dialog > *');

  const describe = (root) => ({
    title: root.title,
    sheets: sheetsOf(root).map(hrefOf),
    scripts: page.scriptsOf(root),
    body: root.body,
  });

  const addFile = (url, element, before = null) => {
    const loading = new Promise((resolve, reject) => {
      element.onload = resolve;
      element.onerror = () => {
        files.delete(url);
        element.remove();
        reject(new Error(`${url} could not be loaded`));
      };
    });
    files.set(url, loading);
    document.head.insertBefore(element, before);
  };

  /* New style sheets get their place in the order of the page, and do not apply yet. */
  const loadFiles = ({ sheets, scripts }) => {
    let next = null;
    for (const href of [...sheets].reverse()) {
      if (!findSheet(href))
        addFile(
          href,
          Object.assign(document.createElement('link'), { rel: 'stylesheet', media: 'not all', href }),
          next,
        );
      next = findSheet(href);
    }
    const loaded = page.scriptsOf(document);
    for (const src of scripts.keys())
      if (!loaded.has(src)) addFile(src, Object.assign(document.createElement('script'), { async: false, src }));
    return Promise.all([...sheets, ...scripts.keys()].map((url) => files.get(url)));
  };

  const applySheets = (wanted) => {
    for (const sheet of sheetsOf(document)) {
      const media = wanted.includes(hrefOf(sheet)) ? '' : 'not all';
      if (sheet.media !== media) sheet.media = media;
    }
  };

  const read = async (href, signal) => {
    const response = await fetch(href, { signal });
    const text = await response.text();
    if (response.status >= 500) return { failure: { status: response.status, text } };
    const root = new DOMParser().parseFromString(text, 'text/html');
    if (!fitsFrame(root)) return {};
    const content = describe(root);
    await loadFiles(content);
    return { content, url: response.url };
  };

  /* A proxy with its own sign-in redirects to another origin, and that fails like a lost connection. */
  const readOrAsk = async (href, signal) => {
    try {
      return await read(href, signal);
    } catch {
      await fetch(href, { method: 'HEAD', redirect: 'manual', signal });
      return {};
    }
  };

  /* Return { content, url }, or { failure }, or neither if the browser must load the page itself. */
  const requestPage = (href, controller) =>
    new Promise((resolve) => {
      const timer = setTimeout(() => controller.abort(), TIME_LIMIT);
      const fail = () => resolve({ failure: { status: 0, text: '' } });
      controller.signal.addEventListener('abort', fail);
      readOrAsk(href, controller.signal)
        .then(resolve, fail)
        .finally(() => clearTimeout(timer));
    });

  Object.assign(page, { requestPage, describePage: describe, applySheets, lastingPaths: lastingPaths(document) });
})();
