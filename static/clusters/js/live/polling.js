/* Keeps the tree and the bell current on pages without a websocket. If that fails, the page says how old they are. */
(() => {
  const INTERVAL = 15e3;
  const note = document.getElementById('not-updated'),
    page = window.clusterConsole;
  if (!note) return;
  let updatedAt = page.now();
  const request = async (open) => {
    try {
      const options = {
        headers: { 'X-Requested-With': 'live' },
        redirect: 'error',
        signal: AbortSignal.timeout(INTERVAL),
      };
      const answer = await fetch(`${note.dataset.source}&open=${open}`, options);
      return answer.ok ? await answer.text() : null;
    } catch {
      return null;
    }
  };
  const update = async () => {
    if (document.hidden) return;
    const open = page.loadedBranches(),
      html = await request(open);
    if (open !== page.loadedBranches()) return;
    /* The answer takes the mark away from each cluster that the user can still read. */
    for (const line of document.querySelectorAll('.tree-box [data-branch]')) line.classList.add('old');
    note.hidden = html !== null;
    if (note.hidden) {
      page.applyParts(html);
      updatedAt = page.now();
    } else note.textContent = `${note.dataset.text} ${page.clock.format(updatedAt)}`;
  };
  setInterval(update, INTERVAL);
  document.addEventListener('visibilitychange', update);
})();
