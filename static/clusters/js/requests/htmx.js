/* Gives the requests of htmx a time limit. Those that a user starts show that they are under way, and say if no response
   arrives. */
(() => {
  const READING_LIMIT = 60e3;
  const SENDING_LIMIT = 300e3; /* the test of a connection asks every node */
  const PRESSES = ['click', 'submit'];
  const ENTRIES = ['change', 'input', 'toggle', 'retry'];
  const page = window.clusterConsole;
  const dialog = document.getElementById('dialog');
  const words = document.getElementById('request-bar').dataset;

  const isStartedByUser = ({ triggeringEvent }) => [...PRESSES, ...ENTRIES].includes(triggeringEvent?.type);
  const isAction = ({ verb, triggeringEvent }) => verb !== 'get' && PRESSES.includes(triggeringEvent?.type);
  const controlOf = ({ triggeringEvent: event, elt }) => {
    if (event.type === 'submit') return event.submitter;
    return event.type === 'click' && elt.matches('a, button') ? elt : null;
  };

  /* A request that was sent cannot be cancelled any more. If it takes long, the dialog can be closed. */
  const lockFooter = (footer) => {
    const cancel = footer.querySelector('[data-close]');
    const label = cancel?.textContent;
    const note = Object.assign(document.createElement('span'), { className: 'muted still-waiting', role: 'status' });
    if (cancel) cancel.disabled = true;
    const showWaiting = () => {
      if (!footer.isConnected) {
        page.showWaiting();
        return;
      }
      footer.prepend(note);
      note.textContent = words.waiting;
      if (cancel) Object.assign(cancel, { disabled: false, textContent: words.closeLabel });
    };
    const unlock = () => {
      note.remove();
      if (cancel) Object.assign(cancel, { disabled: false, textContent: label });
    };
    return { showWaiting, unlock };
  };

  document.addEventListener('htmx:configRequest', ({ detail }) => {
    detail.timeout ||= detail.verb === 'get' ? READING_LIMIT : SENDING_LIMIT;
  });

  document.addEventListener('htmx:beforeSend', ({ detail: { xhr, requestConfig } }) => {
    if (!isStartedByUser(requestConfig)) return;
    const { elt } = requestConfig;
    const isSent = isAction(requestConfig);
    const footer = isSent && dialog.contains(elt) ? elt.querySelector('.dialog-footer') : null;
    const lock = footer && lockFooter(footer);
    const end = page.showBusy(controlOf(requestConfig), lock?.showWaiting ?? page.showWaiting);
    /* Before htmx handles the response, which may replace the control. */
    const finish = () => {
      end();
      lock?.unlock();
      page.hideWaiting();
    };
    xhr.addEventListener('readystatechange', () => xhr.readyState === XMLHttpRequest.DONE && finish());
    for (const failure of ['error', 'timeout'])
      xhr.addEventListener(failure, () => page.showSilence(elt, { mayHaveArrived: isSent }));
  });

  const pending = new Map();
  document.addEventListener('htmx:beforeSend', ({ detail: { xhr, requestConfig } }) => {
    pending.set(xhr, requestConfig);
    xhr.addEventListener('loadend', () => pending.delete(xhr));
  });
  const isSending = () =>
    [...pending].some(([xhr, config]) => isAction(config) && xhr.readyState !== XMLHttpRequest.DONE);

  /* Responses about the old page must not change the new one. htmx logs a cancelled request as an error, and need not
     learn of it if its element leaves with the page. */
  document.addEventListener('page:left', (event) => {
    for (const [xhr, { elt }] of pending) {
      if (xhr.readyState === XMLHttpRequest.DONE) continue;
      event.preventDefault();
      if (!elt.isConnected || elt.closest('#main, #actions, #dialog')) xhr.onabort = null;
      xhr.abort();
    }
  });

  Object.assign(page, { isStartedByUser, isSending });
})();
