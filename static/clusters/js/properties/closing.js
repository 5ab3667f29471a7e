/* The form "Properties" loses no change without a question: not when it is closed or left, and not after an error. */
(() => {
  const dialog = document.getElementById('dialog');
  const hasChanges = () => dialog.open && Boolean(dialog.querySelector('.setting-value.changed'));
  const question = () => dialog.querySelector('.discard-question');
  let focused = null;
  const setAsking = (isAsking) => {
    if (isAsking && question().hidden) focused = document.activeElement;
    question().hidden = !isAsking;
    for (const part of question().parentElement.children) part.inert = isAsking && part !== question();
    (isAsking ? question().querySelector('[data-keep-editing]') : focused)?.focus();
  };
  const askFirst = (event, isAsking) => {
    event.preventDefault();
    event.stopPropagation();
    setAsking(isAsking);
  };
  dialog.addEventListener('click', (event) => {
    if (!hasChanges()) return;
    if (event.target.closest('[data-keep-editing]')) setAsking(false);
    else if (event.target.closest('[data-discard]')) dialog.close();
    else if (window.clusterConsole.isBackdropClick(event) || event.target.closest('[data-close]'))
      askFirst(event, true);
  });
  /* Browsers close a dialog at the second Escape, even if its event "cancel" is prevented. */
  document.addEventListener(
    'keydown',
    (event) => {
      const isElsewhere = event.target.closest?.('dialog:not(#dialog)'),
        clearsSearch = event.target.type === 'search' && event.target.value;
      if (event.key === 'Escape' && hasChanges() && !isElsewhere && !clearsSearch) askFirst(event, question().hidden);
    },
    { capture: true },
  );
  dialog.addEventListener('cancel', (event) => hasChanges() && askFirst(event, true));
  document.addEventListener('page:leaving', (event) => hasChanges() && askFirst(event, true));
  addEventListener('beforeunload', (event) => {
    if (hasChanges()) event.preventDefault();
  });

  const showRefusal = (answer) => {
    const note = Object.assign(document.createElement('p'), { className: 'note crit', role: 'alert' });
    note.textContent = (answer.querySelector('.dialog-body') ?? answer.body).textContent;
    dialog.querySelector('.dialog-body > [role="alert"]')?.remove();
    dialog.querySelector('.dialog-body').prepend(note);
  };
  /* Neither a refusal, nor the form with settings that have been read meanwhile, replaces the changes. */
  dialog.addEventListener('htmx:beforeSwap', ({ detail }) => {
    if (detail.target !== dialog || !hasChanges() || !dialog.contains(detail.requestConfig.elt)) return;
    if (detail.requestConfig.verb === 'get') detail.shouldSwap = false;
    if (detail.xhr.status < 400) return;
    const answer = new DOMParser().parseFromString(detail.serverResponse, 'text/html');
    if (answer.querySelector('form.properties')) return;
    detail.shouldSwap = false;
    showRefusal(answer);
    dialog.querySelector('.dialog-body').scrollTop = 0;
  });
})();
