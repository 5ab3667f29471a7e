/* An error never replaces a part of the page. Dialogs and forecasts show the console's own refusals; any other error, a
   proxy's page for instance, is named in the band, or in the dialog that is open. */
(() => {
  const band = document.getElementById('band'),
    dialog = document.getElementById('dialog'),
    failed = band.querySelector('[data-band="failed"]');
  const isOwn = (target, answer) =>
    Boolean(target.closest('#dialog, .forecast-panel')) && /^\s*<(form|div|p)\b/.test(answer);
  const textOf = (name) => band.querySelector(`[data-band="${name}"]`);
  const MESSAGE_STAYS = 4e3,
    GATEWAY_ERRORS = ['502', '503', '504'];
  let hiding = 0;
  const show = (name, element) => {
    clearTimeout(hiding);
    hiding = 0;
    if (dialog.open && dialog.contains(element)) {
      const note = document.createElement('p');
      note.className = 'note crit';
      note.setAttribute('role', 'alert');
      note.textContent = textOf(name).textContent;
      dialog.querySelector('.dialog-body [role="alert"]')?.remove();
      dialog.querySelector('.dialog-body')?.prepend(note);
      note.scrollIntoView({ block: 'nearest' });
    } else if (!document.body.classList.contains('stale')) {
      for (const text of band.querySelectorAll('[data-band]')) text.hidden = text !== textOf(name);
      band.dataset.ofRequest = name;
      band.hidden = false;
    }
  };
  const showSilence = (element, { mayHaveArrived = false } = {}) =>
    show(mayHaveArrived ? 'uncertain' : 'silent', element);
  const showFailure = (status, element, answer) => {
    if (!status) return showSilence(element);
    const reason = new DOMParser().parseFromString(answer, 'text/html').getElementById('outage-reason');
    failed.querySelector('[data-band-reason]').textContent = reason?.textContent ?? '';
    failed.querySelector('[data-band-status]').textContent = status;
    show('failed', element);
  };
  const showLateRefusal = (title) => {
    band.querySelector('[data-band-title]').textContent = title;
    show('refused-late', null);
  };
  const hideFailure = () => {
    if (!band.dataset.ofRequest) return;
    textOf(band.dataset.ofRequest).hidden = band.hidden = true;
    delete band.dataset.ofRequest;
  };
  const showWaiting = () => band.hidden && show('waiting', null);
  const hideWaiting = () => band.dataset.ofRequest === 'waiting' && hideFailure();
  band.querySelector('[data-dismiss]').addEventListener('click', hideFailure);

  /* Once the server is heard again, the page is current, and the message that it could not be reached is no longer true. */
  const isAboutConnection = () =>
    band.dataset.ofRequest === 'silent' ||
    (band.dataset.ofRequest === 'failed' &&
      GATEWAY_ERRORS.includes(failed.querySelector('[data-band-status]').textContent));
  const isOver = () => isAboutConnection() && document.documentElement.dataset.selection !== 'failed';
  document.addEventListener('live:frame', () => {
    if (isOver()) hiding ||= setTimeout(() => isOver() && hideFailure(), MESSAGE_STAYS);
  });

  let failedPath = '';
  document.addEventListener('htmx:beforeSwap', (event) => {
    const { target, xhr, serverResponse, requestConfig } = event.detail;
    /* Other polls must not hide an error before it was read. */
    const isNews = window.clusterConsole.isStartedByUser(requestConfig) || requestConfig.path === failedPath;
    if (xhr.status < 400 && isNews) hideFailure();
    if (xhr.status < 400 || isOwn(target, serverResponse)) return;
    event.detail.shouldSwap = false;
    event.stopImmediatePropagation();
    failedPath = requestConfig.path;
    showFailure(xhr.status, requestConfig.elt, serverResponse);
  });
  Object.assign(window.clusterConsole, {
    showFailure,
    showSilence,
    showLateRefusal,
    hideFailure,
    showWaiting,
    hideWaiting,
  });
})();
