/* Keeps tree, strip and bell current on pages whose content is not live, such as settings and help. Unlike live.js, this
   never loads the page again or disables its forms: it may show a secret only once, or repair the cause of the outage. */
(() => {
  const OLD_AFTER = 20e3 /* without a message; the server sends one every 10 seconds */,
    FIRST_RETRY_DELAY = 500,
    MAX_RETRY_DELAY = 15e3;
  const source = document.body.dataset.frameSource,
    page = window.clusterConsole;
  if (!source || !document.getElementById('at')) return;
  let socket = null,
    timer = 0,
    failures = 0,
    latestRequest = 0;

  const showStatus = (name) => {
    const label = document.querySelector('[data-live-word]');
    page.setText(label, label.dataset[name]);
    document.body.classList.toggle('frame-stale', name === 'gone');
  };

  const disconnect = () => {
    const old = socket;
    clearTimeout(timer);
    latestRequest += 1;
    socket = null;
    old?.close();
  };

  const retryLater = () => {
    disconnect();
    showStatus('gone');
    const delay = Math.min(MAX_RETRY_DELAY, FIRST_RETRY_DELAY * 2 ** failures);
    failures += 1;
    timer = setTimeout(refresh, delay * (0.5 + Math.random() / 2));
  };

  const expectMessage = () => {
    clearTimeout(timer);
    timer = setTimeout(retryLater, OLD_AFTER);
  };

  const receive = (frame) => {
    if (!page.applyFrame(frame)) {
      retryLater(); /* no frame leads from the position of the page to the present */
      return;
    }
    failures = 0;
    expectMessage();
    showStatus('live');
    document.dispatchEvent(new CustomEvent('live:frame'));
  };

  const connect = () => {
    const { lang, dataset } = document.documentElement;
    const query = new URLSearchParams({
      page: source,
      lang,
      version: dataset.version,
      group: '/',
    });
    const scheme = location.protocol === 'https:' ? 'wss' : 'ws';
    const mine = new WebSocket(`${scheme}://${location.host}/live/?${query}`);
    socket = mine;
    expectMessage();
    mine.addEventListener('open', () => {
      const at = document.getElementById('at').dataset.position;
      mine.send(JSON.stringify({ at, list: '', open: page.loadedBranches() }));
    });
    mine.addEventListener('message', ({ data }) => {
      if (mine === socket) receive(data);
    });
    mine.addEventListener('close', () => {
      if (mine === socket) retryLater();
    });
  };

  const refresh = async () => {
    disconnect();
    const request = latestRequest;
    const html = await page.request(source, { isQuiet: true });
    if (request !== latestRequest) return;
    if (!html) {
      retryLater();
      return;
    }
    page.applyParts(html);
    page.updateAges();
    document.dispatchEvent(new CustomEvent('live:frame'));
    connect();
  };

  /* A hidden page needs no connection, and so does not count for the user's limit of open pages. */
  document.addEventListener('visibilitychange', () => {
    if (document.hidden) {
      disconnect();
      showStatus('wait');
    } else void refresh();
  });

  /* After a cluster was opened in the tree, the server has to send the lines below it, too. */
  page.catchUp = () => setTimeout(refresh);
  page.updateAges();
  if (!document.hidden) addEventListener('DOMContentLoaded', connect, { once: true });
})();
