/* Remembers the pages that this person had open last, for the search dialog. */
(() => {
  const MAX_PAGES = 8;
  const person = document.querySelector('.account-button')?.getAttribute('aria-label');
  const read = () => {
    try {
      const stored = JSON.parse(localStorage.recent || '{}');
      return stored.person === person && Array.isArray(stored.pages) ? stored.pages : [];
    } catch {
      return []; /* storage is blocked, or contains something else */
    }
  };
  /* When the page is left, because the selected object is part of its address. */
  const remember = () => {
    if (!person) return;
    const url = new URL(window.clusterConsole.address(), location.href),
      selected = url.searchParams.getAll('sel'),
      page = url.pathname + (selected.length === 1 ? `?${new URLSearchParams({ sel: selected[0] })}` : '');
    const pages = [page, ...read().filter((other) => other !== page)].slice(0, MAX_PAGES);
    try {
      localStorage.recent = JSON.stringify({ person, pages });
    } catch {
      /* storage is blocked or full: the search offers other pages */
    }
  };
  window.addEventListener('pagehide', remember);
  document.addEventListener('page:left', remember);
  document.addEventListener('htmx:configRequest', (event) => {
    const { elt, parameters } = event.detail;
    if (elt.matches('#find input') && !parameters.q.trim()) parameters.recent = read();
  });
})();
