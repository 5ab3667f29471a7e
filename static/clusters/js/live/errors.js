/* An error never replaces a part of the page. Dialogs and forecasts show the console's own refusals; any other error, a
   proxy's page for instance, is named in the band, or in the dialog that is open. */
(() => {
  const band = document.getElementById('band'),
    dialog = document.getElementById('dialog'),
    failed = band.querySelector('[data-band="failed"]');
  const isOwn = (target, answer) =>
    Boolean(target.closest('#dialog, .forecast-panel')) && /^\s*<(form|div|p)\b/.test(answer);
  const showError = (status, element, answer) => {
    const reason = new DOMParser().parseFromString(answer, 'text/html').getElementById('outage-reason');
    failed.querySelector('[data-band-reason]').textContent = reason?.textContent ?? '';
    failed.querySelector('[data-band-status]').textContent = status;
    if (dialog.open && dialog.contains(element)) {
      const note = document.createElement('p');
      note.className = 'note crit';
      note.setAttribute('role', 'alert');
      note.textContent = failed.textContent;
      dialog.querySelector('.dialog-body [role="alert"]')?.remove();
      dialog.querySelector('.dialog-body')?.prepend(note);
    } else if (!document.body.classList.contains('stale')) {
      for (const text of band.querySelectorAll('[data-band]')) text.hidden = text !== failed;
      band.hidden = false;
    }
  };
  const clear = () => {
    if (band.hidden || failed.hidden) return;
    failed.hidden = band.hidden = true;
  };
  document.addEventListener('htmx:beforeSwap', (event) => {
    const { target, xhr, serverResponse, requestConfig } = event.detail;
    /* The count of requests is read every few seconds, which must not hide an error before it was read. */
    if (xhr.status < 400 && target.id !== 'approval-count') clear();
    if (xhr.status < 400 || isOwn(target, serverResponse)) return;
    event.detail.shouldSwap = false;
    event.stopImmediatePropagation();
    showError(xhr.status, requestConfig.elt, serverResponse);
  });
})();
