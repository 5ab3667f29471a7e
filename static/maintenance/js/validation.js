/* The page "Validate cluster": a category selects all its tests except those that interrupt something. The page shows how many
   tests are selected. */
(() => {
  const form = document.getElementById('validate');
  const tests = (root) => [...root.querySelectorAll('[name="test"]')];
  const isSelected = (test) => test.checked;
  const select = (root, isWanted) => {
    for (const test of tests(root)) test.checked = isWanted && !('interrupts' in test.dataset);
  };
  const showCount = (root) => {
    const text = root.querySelector('[data-selected]'),
      all = tests(root);
    const values = { selected: all.filter(isSelected).length, total: all.length };
    text.textContent = text.dataset.selected.replace(/\{(\w+)\}/g, (_text, name) => values[name]);
    return values;
  };

  const update = () => {
    for (const group of form.querySelectorAll('.test-group')) {
      const box = group.querySelector('[data-group]'),
        { selected, total } = showCount(group);
      box.checked = selected > 0;
      box.indeterminate = selected > 0 && selected < total;
    }
    showCount(form);
  };

  form.addEventListener('change', (event) => {
    if (event.target.matches('[data-group]')) select(event.target.closest('.test-group'), event.target.checked);
    update();
  });
  form.addEventListener('click', (event) => {
    const wanted = event.target.closest('[data-select]');
    if (!wanted) return;
    select(form, wanted.dataset.select === 'all');
    update();
  });
  update();
})();
