/* Filters the rows of clusters on the start page. An update of the page would empty the field, so its text is kept here. */
(() => {
  let text = '';
  const filter = () => {
    const field = document.getElementById('cluster-filter');
    if (field && field.value !== text) field.value = text;
    for (const row of document.querySelectorAll('.cluster-row[data-words]'))
      row.hidden = !row.dataset.words.includes(text.trim().toLowerCase());
  };
  document.addEventListener('input', ({ target }) => {
    if (target.id !== 'cluster-filter') return;
    text = target.value;
    filter();
  });
  document.addEventListener('live:frame', () => text && filter());
})();
