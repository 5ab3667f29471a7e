/* Reads sentences to users of screen readers: at most one every five seconds, and of several that wait the latest three. */
(() => {
  const PAUSE = 5e3,
    MAX_WAITING = 3;
  const waiting = [];
  let last = 0;
  /* A sentence that can change while it waits is a function. */
  const textOf = (sentence) => (typeof sentence === 'function' ? sentence() : sentence);
  const next = () => {
    if (!waiting.length) return;
    const pause = last + PAUSE - Date.now();
    if (pause > 0) {
      setTimeout(next, pause);
      return;
    }
    last = Date.now();
    document.getElementById('announcements').textContent = textOf(waiting.shift());
    next();
  };
  const announce = (sentence) => {
    if (waiting.push(sentence) === 1) next();
    else waiting.splice(0, waiting.length - MAX_WAITING);
  };
  window.clusterConsole = Object.assign(window.clusterConsole ?? {}, { announce });
})();
