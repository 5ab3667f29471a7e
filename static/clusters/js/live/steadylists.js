/* A list with data-steady keeps its lines in their order while the pointer or the keyboard focus is in it. Their
   figures still change. The list catches up when the user leaves it. */
(() => {
  const postponed = new Map();
  const NO_RULES = { keepsAttribute: () => false, keepsElement: () => false };

  /* On a touch screen, :hover stays where the last tap was. */
  const isHeld = (list) =>
    list.matches(':has(:focus-visible)') || (list.matches(':hover') && !matchMedia('(pointer: coarse)').matches);

  const withoutFigures = (line) => {
    const copy = line.cloneNode(true);
    copy.dataset.departed = '';
    return copy;
  };

  /* Call this with an update before it is applied to the page. */
  const holdLists = (update) => {
    for (const fresh of update.querySelectorAll('[data-steady]')) {
      const list = document.getElementById(fresh.id);
      postponed.delete(fresh.id);
      if (!list || !isHeld(list)) continue;
      postponed.set(fresh.id, fresh.cloneNode(true));
      const arrived = new Map([...fresh.children].map((line) => [line.id, line]));
      fresh.replaceChildren(...[...list.children].map((line) => arrived.get(line.id) ?? withoutFigures(line)));
    }
  };

  const release = () => {
    for (const [id, fresh] of new Map(postponed)) {
      const list = document.getElementById(id);
      if (list && isHeld(list)) continue;
      postponed.delete(id);
      if (list) window.clusterConsole.merge(list, fresh, NO_RULES);
      document.dispatchEvent(new CustomEvent('live:released'));
    }
  };

  document.addEventListener('page:left', (event) => {
    if (postponed.size > 0) event.preventDefault();
    postponed.clear();
  });
  document.addEventListener('live:reloaded', () => postponed.clear()); /* the new page is more recent */
  window.clusterConsole.holdLists = holdLists;
  window.clusterConsole.everySecond(release);
})();
