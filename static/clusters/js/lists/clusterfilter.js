/* Filters the rows of clusters on the start page. An update of the page would empty the field, so its text is kept here. */
window.clusterConsole.eachPage(({ listen }) => {
  let text = document.getElementById('cluster-filter')?.value ?? '';
  const filter = () => {
    const field = document.getElementById('cluster-filter');
    if (field && field.value !== text) field.value = text;
    for (const row of document.querySelectorAll('.cluster-row[data-words]'))
      row.hidden = !row.dataset.words.includes(text.trim().toLowerCase());
  };
  listen(document, 'input', ({ target }) => {
    if (target.id !== 'cluster-filter') return;
    text = target.value;
    filter();
  });
  listen(document, 'live:frame', () => text && filter());
});
