/* The actions of findings: enters the suggested memory in Settings, and links to the operation after a request. */
(() => {
  const dialog = document.getElementById('dialog');
  let opener = null;
  document.addEventListener('htmx:afterSettle', ({ detail }) => {
    const source = detail.requestConfig?.elt;
    if (detail.target !== dialog || !source?.isConnected || dialog.contains(source)) return;
    opener = source.closest('.finding-actions') && source;
    const field = dialog.querySelector('input[name="memory"]:read-write');
    if (!field || !opener?.dataset.memory) return;
    field.value = opener.dataset.memory;
    field.dispatchEvent(new Event('input', { bubbles: true }));
  });
  document.addEventListener('asked', () => {
    if (dialog.open) opener?.parentElement.querySelector('[data-requested]')?.removeAttribute('hidden');
  });
})();
