/* Remembers by which column this person has sorted each list, and adds that to the links of tree, tabs and breadcrumb.
   The URL then names the sorting, so the page arrives sorted, and Back, bookmarks and the websocket need nothing else. */
(() => {
  const KEY = `sorting-${document.body.dataset.user}`;

  /* Return the parameter `sort` by the path of each list. It is empty for a list that has its default order again. */
  function read() {
    try {
      return new Map(JSON.parse(localStorage.getItem(KEY)));
    } catch {
      return new Map(); /* storage is blocked, or contains something else */
    }
  }

  function write(sortings) {
    try {
      localStorage.setItem(KEY, JSON.stringify([...sortings]));
    } catch {
      /* storage is blocked or full: lists open in their default order */
    }
  }

  function remember(heading) {
    const sort = new URLSearchParams(heading.search).get('sort');
    write(read().set(heading.pathname, sort ?? ''));
  }

  /* A URL with a sorting shows the nodes as a list, but the choice of the view holds for all clusters. */
  function forgetNodes() {
    const sortings = read();
    for (const path of sortings.keys()) if (path.endsWith('/nodes/')) sortings.set(path, '');
    write(sortings);
  }

  function addSorting(event) {
    const link = event.target.closest?.(':is(#tree, #page-tabs, .crumbs) a[href]');
    const sort = link ? read().get(link.pathname) : undefined;
    if (sort === undefined) return;
    const query = new URLSearchParams(link.search);
    if (sort) query.set('sort', sort);
    else query.delete('sort');
    link.search = query;
  }

  function noteChoice(event) {
    const heading = event.target.closest?.('.header-row a[href]');
    if (heading) remember(heading);
    if (event.target.closest?.('.view-switch a[href*="view=board"]')) forgetNodes();
  }

  // Only when a link is about to be used, because live updates replace the links of the tree.
  for (const name of ['pointerover', 'pointerdown', 'click']) addEventListener(name, addSorting, true);
  addEventListener('click', noteChoice, true);
})();
