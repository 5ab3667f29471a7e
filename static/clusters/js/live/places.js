/* Keeps things where they are while the page is updated, so that nobody clicks something else than intended.

   Quick filters keep their places as long as the page is open. Operations keep theirs while the pointer is over them. */
(() => {
  const placeOf = (element) => element.id || element.dataset.place;
  const find = (root, id) => (root.id === id ? root : root.querySelector(`#${id}`));
  const isUnderPointer = (element) => element.matches('#operations:hover, #operations:hover *');

  /* The place of something that is gone stays empty. */
  const emptyPlace = (element) => {
    const empty = element.cloneNode(true);
    empty.dataset.vacant = '';
    return empty;
  };
  const arrange = (old, fresh) => {
    const arrived = new Map([...fresh.children].map((child) => [placeOf(child), child]));
    fresh.prepend(...[...old.children].map((child) => arrived.get(placeOf(child)) ?? emptyPlace(child)));
  };
  /* The filter of the pane would hide an operation that has just ended. */
  const stay = (old, fresh) => {
    if (old?.offsetParent) fresh.dataset.stays = '';
  };

  /* Call this before `old` is changed into `fresh`. */
  const keepPlaces = (old, fresh) => {
    if (fresh.id === 'chips') arrange(old, fresh);
    if (fresh.matches('.operation') && isUnderPointer(old)) stay(old, fresh);
    const ops = find(old, 'operations'),
      arrived = find(fresh, 'operations');
    if (!ops || !arrived || !isUnderPointer(ops)) return;
    arrange(ops, arrived);
    for (const operation of arrived.children) stay(document.getElementById(operation.id), operation);
  };
  document.addEventListener(
    'pointerleave',
    (event) => {
      if (event.target.id !== 'operations') return;
      for (const operation of event.target.querySelectorAll('[data-vacant]')) operation.remove();
      for (const operation of event.target.querySelectorAll('[data-stays]')) delete operation.dataset.stays;
    },
    true,
  );
  window.clusterConsole = Object.assign(window.clusterConsole ?? {}, { keepPlaces });
})();
