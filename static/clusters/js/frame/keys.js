/* Keyboard shortcuts that work everywhere on a page. Those of the tree, lists and menus are in their own files. */
(() => {
  const isField = (target) => target.closest && target.closest('input, textarea, select, [contenteditable]');
  const findAction = (letter) =>
    document.querySelector(`#actions [data-letter="${letter}"]:not([aria-disabled="true"])`);
  document.addEventListener('keydown', (event) => {
    if (event.defaultPrevented) return;
    const console_ = window.clusterConsole || {},
      open = document.querySelector('dialog[open]');
    if (event.key === 'Escape') {
      /* In WebKit, even an empty search field keeps this key from its dialog. */
      if (open && event.target.type === 'search' && !event.target.value) {
        event.preventDefault();
        event.target.closest('dialog')?.close();
      }
      if (open) return;
      const filter = document.querySelector('[data-filter][name="q"]');
      if (filter && filter.value) {
        filter.value = '';
        filter.dispatchEvent(new Event('input', { bubbles: true }));
      }
      console_.closeTree?.();
      return;
    }
    if (open || event.ctrlKey || event.metaKey) return;
    if (event.altKey && event.key === 'Enter') {
      event.preventDefault();
      const properties = document.querySelector('#act-properties[hx-get]');
      if (properties) properties.click();
      else console_.openProperties?.();
      return;
    }
    if (event.altKey || isField(event.target)) return;
    if (event.key === '?') {
      event.preventDefault();
      document.getElementById('keys').showModal();
    } else if (event.key === '/') {
      event.preventDefault();
      const filter = document.querySelector('[data-filter][name="q"]');
      if (filter) filter.focus();
      else document.querySelector('[data-find]')?.click();
    } else if (event.key === 'F5' && !event.shiftKey) return;
    else if (console_.hasLetterKeys?.() && event.key.length === 1) {
      const letter = event.key.toUpperCase();
      if (letter === 'H') {
        const history = document.querySelector('[data-tab="history"]');
        if (history) {
          event.preventDefault();
          history.click();
        }
      } else if (findAction(letter)) {
        event.preventDefault();
        findAction(letter).click();
      }
    }
  });
})();
