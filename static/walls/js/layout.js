/* Decides where each cluster stands on the map, and in which form. Only the numbers of nodes and roles and the length of
   names decide that, never their state. Sizes are pixels of a screen with 1920 × 1080.

   A cluster is { nodes, roles, nameWidth, hasColumns }; `nameWidth` is that of its longest role, or 0 without names. */
(() => {
  const GAP = 8,
    BETWEEN = 38,
    BELOW = 14,
    NAMED = { least: 160, most: 300, padding: 14, row: 28, plate: 72, caption: 52, routes: 16 },
    SQUARES = { least: 100, most: 300, tile: 6, plate: 34, caption: 40, spare: 14, captionWidth: 420 },
    CARD = { width: 176, height: 50, gap: 6, mostWidth: 300, mostHeight: 72 };
  const sum = (items, of) => items.reduce((total, item) => total + of(item), 0);
  /* The roles of a node after one other has failed */
  const fullest = ({ nodes, roles }) => Math.ceil(roles / Math.max(nodes - 1, 1));

  /* Return the least size of a cluster in this form, if the map is so wide. */
  const sizeOf = (cluster, form, room) => {
    if (form === 'names') {
      const column = Math.min(Math.max(NAMED.least, cluster.nameWidth + NAMED.padding), NAMED.most),
        height = fullest(cluster) * NAMED.row + NAMED.plate + NAMED.caption + NAMED.routes;
      return { width: Math.max(cluster.nodes * (column + GAP) - GAP, SQUARES.captionWidth), height, rows: 1 };
    }
    const rows = Math.ceil(cluster.nodes / Math.max(1, Math.floor((room + GAP) / (SQUARES.least + GAP)))),
      tiles = Math.ceil(fullest(cluster) / Math.floor(SQUARES.least / SQUARES.tile)) * SQUARES.tile,
      width = Math.ceil(cluster.nodes / rows) * (SQUARES.least + GAP) - GAP,
      height = rows * (Math.max(tiles, 24) + SQUARES.plate + SQUARES.spare) + SQUARES.caption;
    return { width: Math.max(width, Math.min(room, SQUARES.captionWidth)), height, rows };
  };

  /* Return the places of items that stand side by side in this area. They share the spare width. */
  const inRow = (items, { x, y, width, height }) => {
    const growth = (width - BETWEEN * (items.length - 1)) / sum(items, (item) => item.width);
    return items.map((item) => {
      const most = Math.max(Math.ceil(item.nodes / item.rows) * (SQUARES.most + GAP), 2.4 * SQUARES.captionWidth),
        place = { ...item, x, y, width: Math.min(item.width * growth, Math.max(most, item.width)), height };
      x += item.width * growth + BETWEEN;
      return place;
    });
  };

  const grid = (cards, area, across, height) => {
    const down = Math.ceil(cards.length / across),
      width = Math.min((area.width + CARD.gap) / Math.ceil(cards.length / down), CARD.mostWidth),
      gap = Math.min(CARD.gap, height / 6);
    return cards.map((card, place) => ({
      ...card,
      x: area.x + Math.floor(place / down) * width,
      y: area.y + (place % down) * height,
      width: width - gap,
      height: height - gap,
    }));
  };

  /* Put the clusters on shelves, with the cards below them. Return null if they do not fit. */
  const onShelves = (items, area) => {
    const cards = items.filter((item) => item.form === 'card'),
      shelves = [];
    for (const item of items.filter((item) => item.form !== 'card')) {
      const sized = { ...item, ...sizeOf(item, item.form, area.width) },
        shelf = shelves.at(-1);
      if (sized.width > area.width) return null;
      if (shelf && sum(shelf, (other) => other.width + BETWEEN) + sized.width <= area.width) shelf.push(sized);
      else shelves.push([sized]);
    }
    const across = Math.floor((area.width + CARD.gap) / (CARD.width + CARD.gap)),
      ofCards = cards.length ? Math.ceil(cards.length / across) * (CARD.height + CARD.gap) : 0,
      heights = shelves.map((shelf) => Math.max(...shelf.map((item) => item.height))),
      room = area.height - ofCards - BELOW * (shelves.length - (cards.length ? 0 : 1)),
      needed = sum(heights, Number);
    if (needed > room || (items.length && across < 1)) return null;
    let { y } = area;
    const places = shelves.flatMap((shelf, place) => {
      const height = (heights[place] * room) / needed;
      y += height + BELOW;
      return inRow(shelf, { ...area, y: y - height - BELOW, height });
    });
    return [...places, ...grid(cards, { ...area, y }, across, CARD.height + CARD.gap)];
  };

  /* Put these clusters with names at full height on the left, and the others on shelves beside them. */
  const beside = (named, items, area) => {
    const sized = named.map((item) => ({ ...item, ...sizeOf(item, 'names') })),
      others = items.filter((item) => !named.includes(item)),
      least = sum(sized, (item) => item.width + BETWEEN),
      needed = others.some((item) => item.form !== 'card') ? SQUARES.captionWidth : 0;
    const divided = (left) => {
      const right = left + needed < area.width && onShelves(others, { ...area, x: left, width: area.width - left });
      return right && [...inRow(sized, { ...area, width: left - BETWEEN }), ...right];
    };
    const fits = others.length && sized.every((item) => item.height <= area.height);
    return fits && (divided(least * 1.18) || divided(least));
  };

  const pack = (items, area) => {
    const named = items.filter((item) => item.form === 'names');
    let places = onShelves(items, area);
    for (let count = named.length; count && !places; count--) places = beside(named.slice(0, count), items, area);
    return places;
  };

  /* With only cards, they fill the map and may become small. */
  const onlyCards = (cards, area) => {
    const sizes = cards.map((_card, place) => {
      const across = place + 1,
        height = Math.min(area.height / Math.ceil(cards.length / across), CARD.mostHeight);
      return { across, height, fit: Math.min(area.width / across / CARD.width, height / CARD.height) };
    });
    const best = sizes.reduce((one, other) => (other.fit > one.fit ? other : one), sizes[0]);
    return best ? grid(cards, area, best.across, best.height) : [];
  };

  /* Return the places, in the order of the clusters. Each, the largest first, gets the richest form that leaves room. */
  const arrange = (clusters, width, height) => {
    const area = { x: 0, y: 0, width, height },
      items = clusters.map((cluster, number) => ({ ...cluster, number, form: 'card' })),
      bySize = items.filter((item) => item.hasColumns).sort((a, b) => b.roles - a.roles || b.nodes - a.nodes);
    let places = onlyCards(items, area);
    const enrich = (item, form) => {
      const before = item.form;
      item.form = form;
      const found = pack(items, area);
      if (found) places = found;
      else item.form = before;
      return found;
    };
    /* Names must not push another cluster onto a card, so all get their squares first. */
    for (const item of bySize) enrich(item, 'squares');
    bySize.filter((item) => item.nameWidth).every((item) => enrich(item, 'names'));
    return places.sort((one, other) => one.number - other.number);
  };

  /* Return the cell of each node in the place of its cluster, and the sizes of its parts. */
  const cellsOf = (place) => {
    const across = Math.ceil(place.nodes / place.rows),
      width = Math.min((place.width + GAP) / across - GAP, SQUARES.most),
      isLarge = place.form === 'names' || (width >= SQUARES.least && place.height / place.rows >= 260),
      { plate, caption } = isLarge ? NAMED : SQUARES,
      height = (place.height - caption) / place.rows,
      above = place.form === 'names' ? NAMED.routes : SQUARES.spare;
    const cells = Array.from({ length: place.nodes }, (_cell, node) => ({
      x: place.x + (node % across) * (width + GAP),
      y: place.y + Math.floor(node / across) * height + above,
      width,
      height: height - above - plate - 4 /* of the tiles */,
      plate,
      isLarge,
      fullest: fullest(place),
    }));
    return { cells, isLarge };
  };

  Object.assign(window.wall, { arrange, cellsOf });
})();
