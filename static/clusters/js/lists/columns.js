/* The choice of columns. A tick always means that the column is visible; the form itself saves the choice. */
window.clusterConsole.eachPage(({ listen }) => {
  const main = document.getElementById('main');
  const choice = document.getElementById('columns');
  const numbers = (selector) =>
    [...choice.querySelectorAll(`[data-column]${selector}`)].map((box) => box.dataset.column).join(' ');

  /* The defaults depend on the width of the window, which only the browser knows. */
  const tickVisible = () => {
    const heads = document.querySelector('.header-row')?.children;
    for (const box of heads ? choice.querySelectorAll('[data-column]') : [])
      box.checked = getComputedStyle(heads[box.dataset.column - 1]).display !== 'none';
  };

  /* A click on a heading shows the page anew, and that column may be beyond the right edge. */
  const sorted = document.querySelector('.header-row [aria-sort]');
  if (sorted && new URLSearchParams(location.search).has('sort'))
    sorted.scrollIntoView({ block: 'nearest', inline: 'nearest' });

  /* The file gets the visible columns. Its link is replaced with each change of the filter. */
  const addColumnsToLink = ({ target }) => {
    const link = target.closest?.('#list-sheet a[download]');
    if (!link) return;
    tickVisible();
    const url = new URL(link.href);
    url.searchParams.set('columns', [...choice.querySelectorAll(':checked')].map((box) => box.value).join(','));
    link.href = url;
  };
  for (const event of ['click', 'auxclick', 'contextmenu']) listen(document, event, addColumnsToLink);

  choice.addEventListener('beforetoggle', tickVisible);
  listen(window, 'resize', tickVisible);
  choice.addEventListener('change', () => {
    main.dataset.hidden = `${numbers(':not(:checked)')} ${choice.dataset.notOffered}`;
    main.dataset.shown = numbers(':checked');
  });
  choice.querySelector('[data-defaults]').addEventListener('click', () => {
    main.dataset.hidden = choice.dataset.notOffered;
    main.dataset.shown = '';
    tickVisible();
  });
});
