/* Lists with an order: Up and Down move a line, the focus stays on the button, and a live region says the new place. In lists
   with check boxes only the selected lines have a place, and come first. The form sends the lines in the order of the page. */
(() => {
  const isPlaced = (line) => line.querySelector('[type="checkbox"]')?.checked ?? true;
  const placedLines = (list) => [...list.children].filter(isPlaced);

  /* The first line cannot go up and the last one cannot go down. Their buttons stay, so that they can keep the focus. */
  const update = (line) => {
    const list = line.parentElement,
      lines = placedLines(list),
      place = lines.indexOf(line) + 1;
    for (const each of list.children) {
      each.querySelector('[name="up"]').ariaDisabled = String(each === lines[0]);
      each.querySelector('[name="down"]').ariaDisabled = String(each === lines.at(-1));
    }
    const values = { name: line.dataset.name, place, total: lines.length };
    list.nextElementSibling.textContent = place
      ? list.dataset.order.replace(/\{(\w+)\}/g, (_text, name) => values[name])
      : '';
  };

  document.addEventListener('click', (event) => {
    const button = event.target.closest('[data-order] button'),
      line = button?.closest('li');
    if (!line) return;
    event.preventDefault();
    const lines = placedLines(line.parentElement),
      other = lines[lines.indexOf(line) + (button.name === 'up' ? -1 : 1)];
    if (!other) return;
    if (button.name === 'up') other.before(line);
    else other.after(line);
    button.focus();
    update(line);
    line.dispatchEvent(new Event('change', { bubbles: true }));
  });

  document.addEventListener('change', (event) => {
    const box = event.target,
      line = box.matches('[data-order] [type="checkbox"]') && box.closest('li');
    if (!line) return;
    const others = placedLines(line.parentElement).filter((each) => each !== line);
    if (others.length) others.at(-1).after(line);
    else line.parentElement.prepend(line);
    box.focus();
    update(line);
  });
})();
