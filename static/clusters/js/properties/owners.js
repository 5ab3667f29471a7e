/* The table of owners. One hidden field has the preferred owners in their order; each node's list shows its place. */
(() => {
  const dialog = document.getElementById('dialog');
  const field = () => dialog.querySelector('.owner-table [name="preferred_owners"]');
  const preferred = () => field().value.split(',').filter(Boolean);
  const showPlaces = () => {
    if (!field()) return;
    const order = preferred();
    for (const list of dialog.querySelectorAll('[data-place-of]')) {
      const place = order.indexOf(list.dataset.placeOf) + 1;
      list.length = 1;
      for (let number = 1; number <= order.length + (place ? 0 : 1); number += 1) list.add(new Option(number));
      list.selectedIndex = place;
    }
  };
  const move = (node, place) => {
    const order = preferred().filter((other) => other !== node);
    if (place) order.splice(place - 1, 0, node);
    field().value = order.join(',');
  };
  /* In the capture phase, so that the field has its value when the changes are counted. */
  dialog.addEventListener(
    'change',
    ({ target }) => {
      if (target.matches('[data-place-of]')) move(target.dataset.placeOf, target.selectedIndex);
      if (target.closest('.owner-table')) showPlaces();
    },
    { capture: true },
  );
  dialog.addEventListener('input', ({ target }) => {
    if (!target.matches('[data-find-node]')) return;
    for (const row of dialog.querySelectorAll('[data-node-name]'))
      row.hidden = !row.dataset.nodeName.toLowerCase().includes(target.value.trim().toLowerCase());
  });
  dialog.addEventListener('click', ({ target }) => {
    if (!target.matches('[data-allow-all]')) return;
    for (const box of dialog.querySelectorAll('[name="possible_owners"]')) box.checked = true;
    target.dispatchEvent(new Event('change', { bubbles: true }));
  });
  dialog.addEventListener('properties-shown', showPlaces);
})();
