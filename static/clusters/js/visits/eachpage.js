/* Sets up the scripts of a page whenever it is shown in the frame. What a script starts with `listen` and `repeat` ends
   when the page is left. */
(() => {
  const setUps = new Map();
  let leaving = new AbortController();

  /* Return the data attributes of each script by its URL. */
  const scriptsOf = (root) =>
    new Map([...root.head.querySelectorAll('script')].map((one) => [one.getAttribute('src'), { ...one.dataset }]));
  let scripts = scriptsOf(document);

  const run = (setUp, dataset) => {
    const { signal } = leaving;
    const listen = (target, name, listener, { capture = false } = {}) =>
      target.addEventListener(name, listener, { capture, signal });
    const repeat = (callback, interval) => {
      const timer = setInterval(callback, interval);
      signal.addEventListener('abort', () => clearInterval(timer));
    };
    setUp({ dataset, signal, listen, repeat });
  };

  /* The script may have been loaded for a page that is not shown yet. */
  const eachPage = (setUp) => {
    const source = document.currentScript.getAttribute('src');
    setUps.set(source, [...(setUps.get(source) ?? []), setUp]);
    if (scripts.has(source)) run(setUp, scripts.get(source));
  };

  const startScripts = (ofPage) => {
    scripts = ofPage;
    for (const [source, dataset] of scripts) for (const setUp of setUps.get(source) ?? []) run(setUp, dataset);
  };

  const stopScripts = () => {
    leaving.abort();
    leaving = new AbortController();
  };

  window.clusterConsole = Object.assign(window.clusterConsole ?? {}, {
    eachPage,
    scriptsOf,
    startScripts,
    stopScripts,
    /* Is aborted when the page that is shown now is left. */
    pageSignal: () => leaving.signal,
  });
})();
