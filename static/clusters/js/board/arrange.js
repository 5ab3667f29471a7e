/* Keeps cards and tiles where they are while the board is updated. The server sorts them for a new page; on an open page, they keep
   their order and size. The place of a role that has left stays empty until another one arrives. */
(() => {
  const { keepPlaces } = window.clusterConsole;

  const emptyPlace = (old) => {
    const empty = old.cloneNode(false);
    for (const { name } of [...empty.attributes])
      if (!['class', 'data-room'].includes(name)) empty.removeAttribute(name);
    empty.dataset.vacant = '';
    empty.setAttribute('aria-hidden', 'true');
    empty.style.minHeight = `${old.getBoundingClientRect().height}px`;
    return empty;
  };
  /* Put the fresh elements into the places of the old ones with the same id. New ones fill empty places, then follow. */
  const arrange = (old, fresh) => {
    const arrived = new Map([...fresh.children].filter((child) => child.id).map((child) => [child.id, child]));
    const places = [...old.children].map((child) => {
      const same = arrived.get(child.id);
      arrived.delete(child.id);
      return [child, same];
    });
    const added = [...arrived.values()];
    const arranged = places.map(([child, same]) => {
      const next = same ?? added.shift() ?? emptyPlace(child);
      if (child.dataset.room !== undefined) next.dataset.room = child.dataset.room;
      return next;
    });
    fresh.replaceChildren(...arranged, ...added);
  };
  const dropLastEmptyPlaces = (list) => {
    while (list.lastElementChild?.matches('[data-vacant]')) list.lastElementChild.remove();
  };

  /* A card and its head never become lower, because what is below would move. Notes can therefore follow the last role. */
  const keepMachines = (card) => {
    const shown = document.getElementById(card.id),
      old = shown?.querySelector('.machines'),
      fresh = card.querySelector('.machines');
    if (!old) return;
    for (const part of [shown, shown.firstElementChild])
      part.style.minHeight = `${part.getBoundingClientRect().height}px`;
    if (!fresh) return;
    arrange(old, fresh);
    dropLastEmptyPlaces(fresh);
  };
  addEventListener('resize', () => {
    for (const part of document.querySelectorAll('.node-card, .node-card > header')) part.style.minHeight = '';
  });
  window.clusterConsole.keepPlaces = (old, fresh) => {
    keepPlaces?.(old, fresh);
    if (fresh.matches('.node-card')) keepMachines(fresh);
    if (!fresh.matches('.node-board')) return;
    for (const card of fresh.querySelectorAll('.node-card')) keepMachines(card);
    if (old.className === fresh.className) arrange(old, fresh);
  };
})();
