/* Selects roles on the board with the mouse and the keyboard. The board has one tab stop, and the arrow keys go to the nearest tile
   in their direction. */
window.clusterConsole.eachPage(({ listen }) => {
  const page = window.clusterConsole,
    main = document.getElementById('main'),
    DIRECTIONS = { ArrowRight: [1, 0], ArrowLeft: [-1, 0], ArrowDown: [0, 1], ArrowUp: [0, -1] };
  const machines = () => [...main.querySelectorAll('.machine:not([data-vacant])')],
    cards = () => [...main.querySelectorAll('.node-card:not([data-vacant])')],
    nodeLinks = () => [...main.querySelectorAll('.look-patterns .node-card h2 a')],
    machineAt = (event) => event.target.closest?.('.machine:not([data-vacant])');

  const middleOf = (element) => {
    const box = element.getBoundingClientRect();
    return [box.left + box.width / 2, box.top + box.height / 2];
  };
  /* Return the nearest of these elements in the direction of the arrow key. */
  const nearest = (from, key, elements) => {
    const [right, down] = DIRECTIONS[key],
      [x, y] = middleOf(from);
    const distance = (element) => {
      const [toX, toY] = middleOf(element),
        ahead = (toX - x) * right + (toY - y) * down,
        aside = Math.abs((toX - x) * down) + Math.abs((toY - y) * right);
      return ahead > 4 ? ahead + 2 * aside : Infinity;
    };
    const distances = elements.map(distance),
      least = Math.min(...distances);
    return least === Infinity ? null : elements[distances.indexOf(least)];
  };

  let rangeStart = '';
  const toggle = (machine) => {
    const ids = new Set(page.selected());
    if (!ids.delete(machine.dataset.id)) ids.add(machine.dataset.id);
    page.select(ids, machine);
  };
  const selectRange = (machine) => {
    const all = machines(),
      ends = [all.findIndex((other) => other.dataset.id === rangeStart), all.indexOf(machine)].sort((a, b) => a - b);
    page.select(
      all.slice(Math.max(0, ends[0]), ends[1] + 1).map((other) => other.dataset.id),
      machine,
    );
  };
  const selectOne = (machine) => {
    rangeStart = machine.dataset.id;
    page.select([rangeStart], machine);
  };
  const open = (machine) => {
    page.visit(machine.dataset.href);
  };

  main.addEventListener('click', (event) => {
    const machine = machineAt(event);
    if (!machine) return;
    if (event.shiftKey) selectRange(machine);
    else if (event.ctrlKey || event.metaKey) toggle(machine);
    else if (matchMedia('(max-width: 720px)').matches) open(machine);
    else selectOne(machine);
  });
  main.addEventListener('dblclick', (event) => {
    if (machineAt(event)) open(machineAt(event));
  });
  const openMenu = (machine, x, y, byKeyboard) => {
    if (!page.selected().includes(machine.dataset.id)) selectOne(machine);
    page.openMenu(x, y, machine, byKeyboard);
  };
  main.addEventListener('contextmenu', (event) => {
    const machine = machineAt(event),
      card = event.target.closest('.node-card:not([data-vacant])');
    if (!machine && !card?.dataset.nodeMenu) return;
    event.preventDefault();
    if (machine) openMenu(machine, event.clientX, event.clientY, false);
    else page.openMenu(event.clientX, event.clientY, card.querySelector('h2 a'), false, card.dataset.nodeMenu);
  });

  const handleKey = (event, machine) => {
    if (event.key in DIRECTIONS) {
      const next = nearest(machine, event.key, machines());
      if (next && event.shiftKey) page.select([...page.selected(), next.dataset.id], next);
      else if (next) selectOne(next);
    } else if (event.key === ' ') toggle(machine);
    else if (event.key === 'Enter') open(machine);
    else if (event.key === 'ContextMenu' || (event.shiftKey && event.key === 'F10')) {
      const box = machine.getBoundingClientRect();
      openMenu(machine, box.left + 20, box.bottom, true);
    } else return false;
    return true;
  };
  main.addEventListener('keydown', (event) => {
    const machine = machineAt(event);
    if (machine && event.ctrlKey && event.key.toLowerCase() === 'a') {
      event.preventDefault();
      page.select(
        machines().map((other) => other.dataset.id),
        machine,
      );
    }
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const link = nodeLinks().includes(event.target) && event.key in DIRECTIONS;
    if (link) focusLink(nearest(event.target, event.key, nodeLinks()) ?? event.target);
    if (link || (machine && handleKey(event, machine))) event.preventDefault();
  });

  /* The names of nodes are links with one tab stop, where roles are only a pattern. */
  const focusLink = (link) => {
    for (const other of nodeLinks()) other.tabIndex = other === link ? 0 : -1;
    link.focus();
  };
  const ensureTabStop = () => {
    const links = nodeLinks();
    if (links.length && !links.some((link) => link.tabIndex === 0)) links[0].tabIndex = 0;
  };

  /* Go to the first role, or to the first node where roles are only a pattern, for which the condition is true. */
  const goToFirst = (condition) => {
    const machine = machines().find(condition),
      link = nodeLinks().find(condition);
    if (machine) selectOne(machine);
    else if (link) focusLink(link);
  };

  listen(document, 'live:frame', ensureTabStop);
  ensureTabStop();
  Object.assign(page, { nearest, goToFirst, cardsOfBoard: cards });
});
