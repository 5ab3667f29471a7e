/* Narrows a long list of nodes in a dialog. The selected node stays visible, because the button applies to it. */
(() => {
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
