/* The page "New virtual machine": use a proposed name. */
document.addEventListener('click', (event) => {
  const proposal = event.target.closest('[data-use]');
  if (!proposal) return;
  const field = document.getElementById('id_name');
  field.value = proposal.dataset.use;
  field.dispatchEvent(new Event('change', { bubbles: true }));
  field.focus();
});
/* The summary is replaced after each change. "Show as command" stays open. */
(() => {
  let isOpen = false;
  const commands = () => document.querySelector('.as-command');
  document.addEventListener('htmx:beforeSwap', () => {
    isOpen = commands()?.open ?? isOpen;
  });
  document.addEventListener('htmx:afterSwap', () => commands()?.toggleAttribute('open', isOpen));
})();
