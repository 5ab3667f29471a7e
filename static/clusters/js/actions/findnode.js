/* The nodes in a dialog. The button names the selected node, which stays visible when a search narrows a long list. */
(() => {
  const nameNode = () => {
    const button = document.querySelector('#ask [data-to]'),
      selected = document.querySelector('#ask .node-choice :checked');
    if (!button) return;
    const node = selected?.value && selected.closest('.node-choice').querySelector('.choice-title').textContent;
    const target = node || document.querySelector('#ask [data-target-name]:checked')?.dataset.targetName;
    button.textContent = target ? `${button.dataset.label} ${button.dataset.to} ${target}` : button.dataset.label;
  };
  for (const name of ['change', 'htmx:afterSwap']) document.addEventListener(name, nameNode);
  document.addEventListener('input', ({ target: field }) => {
    if (!field.matches('[data-find-node]')) return;
    const wanted = field.value.trim().toLowerCase();
    for (const line of field.closest('fieldset').querySelectorAll('.node-choice')) {
      const isFound = line.querySelector('.choice-title').textContent.toLowerCase().includes(wanted);
      line.hidden = !isFound && !line.querySelector(':checked');
    }
  });
  /* Enter would send the form with the node that was selected before the search. */
  document.addEventListener('keydown', (event) => {
    if (event.key === 'Enter' && event.target.matches('[data-find-node]')) event.preventDefault();
  });
})();
