/* The first click on a row opens the details, which can cover the row or scroll it away. The second click of a double
   click still belongs to that row, wherever it lands. */
(() => {
  let first = null;
  const isAstray = (event) => event.detail > 1 && first && event.target.closest('#rows > .row') !== first;

  const remember = (event) => {
    if (event.detail > 1) return;
    const isPlain = !event.ctrlKey && !event.metaKey && !event.shiftKey && !event.target.closest('a, button');
    first = isPlain ? event.target.closest('#rows > .row') : null;
  };
  const redirect = (event) => {
    if (!isAstray(event)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (event.type === 'dblclick') first.dispatchEvent(new MouseEvent('dblclick', { bubbles: true }));
  };

  addEventListener('mousedown', remember, true);
  for (const name of ['mousedown', 'click', 'dblclick']) addEventListener(name, redirect, true);
})();
