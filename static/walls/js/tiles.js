/* Draws the roles of one node, with names or as squares. Each function returns the shapes, and the top of the stack. */
(() => {
  const { text, box, sign, measure, rounded } = window.wall;
  /* By the letter that the server sends: the style, and the sign. A running role has the grey of its processor use. */
  const LOOKS = {
    o: ['off'],
    d: ['down', 'down'],
    s: ['restarting', 'starting'],
    m: ['leaving', 'work'],
    q: ['queued'],
    b: ['queued'],
    w: ['warning', 'warning'],
    c: ['restarting', 'critical'],
    u: ['unknown', 'unknown'],
    coming: ['coming'],
  };
  const ROW = { most: 37, least: 23, gap: 4 },
    MAX_SQUARE = 64;
  const lookOf = (tile, greys) => LOOKS[tile.look]?.[0] ?? `running load-${greys?.[tile.number] ?? '-'}`;

  const named = (tile, greys, { x, width }, y, height) => {
    if (!tile) return box('gap', x, y, width, height);
    const side = Math.min(19, height - 3),
      name = tile.name ?? '',
      part = tile.percent ? box('part', x + 1, y + 1, ((width - 2) * tile.percent) / 100, height - 2, 4) : null,
      own = LOOKS[tile.look]?.[1],
      bold = own || tile.look === 'coming' ? 620 : 440;
    /* The whole name comes before its sign, and before bold letters. */
    const ways = [
        [height < 26 ? 20 : 21, bold, own],
        [20, bold, own],
        [20, bold],
        [20, 440],
      ],
      roomWith = (mark) => width - 14 - (mark ? side + 2 : 0),
      [size, weight, mark] =
        ways.find(([size, weight, mark]) => measure(name, size, weight) <= roomWith(mark)) ?? ways.at(-1);
    return [
      'g',
      { class: `role ${lookOf(tile, greys)}${tile.hasArrived ? ' arrived' : ''}` },
      box('', x, y, width, height),
      part,
      text(name, x + 8, y + height / 2 + size * 0.36, size, { weight, width: roomWith(mark), isName: true }),
      mark && sign(mark, x + width - side - 4, y + (height - side) / 2, side),
    ];
  };
  const withNames = (tiles, greys, cell) => {
    const row = Math.min(ROW.most, cell.height / Math.max(cell.fullest, tiles.length, 1)),
      bottom = cell.y + cell.height,
      gap = row < 28 ? 2 : ROW.gap;
    const shapes = tiles.map((tile, place) => named(tile, greys, cell, bottom - (place + 1) * row + gap, row - gap));
    return { shapes, top: bottom - tiles.length * row };
  };

  const square = (x, y, side) => {
    const r = side < 14 ? 0 : rounded(side / 8),
      edge = rounded(side - 2 * r),
      corner = (dx, dy) => (r ? `a${r} ${r} 0 0 1 ${dx * r} ${dy * r}` : '');
    const outline = `h${edge}${corner(1, 1)}v${edge}${corner(-1, 1)}h${-edge}${corner(-1, -1)}v${-edge}${corner(1, -1)}z`;
    return `M${rounded(x + r)} ${rounded(y)}${outline}`;
  };
  /* One path for each look, so that thousands of roles need few elements */
  const asSquares = (tiles, greys, cell) => {
    const count = Math.max(cell.fullest, tiles.length, 1),
      bottom = cell.y + cell.height,
      paths = new Map();
    let across = Math.ceil(cell.width / MAX_SQUARE);
    while ((Math.ceil(count / across) * cell.width) / across > cell.height && across < count * cell.width) across += 1;
    const pitch = cell.width / across,
      gap = Math.min(Math.max(pitch / 9, 1), pitch / 3);
    tiles.forEach((tile, place) => {
      if (!tile) return;
      const look = `${lookOf(tile, greys)}${tile.hasArrived && pitch > 14 ? ' arrived' : ''}`,
        x = cell.x + (place % across) * pitch + gap / 2,
        y = bottom - (Math.floor(place / across) + 1) * pitch + gap;
      paths.set(look, (paths.get(look) ?? '') + square(x, y, pitch - gap));
    });
    const shapes = [...paths].map(([look, d]) => ['path', { class: `squares ${look}${pitch < 14 ? ' tiny' : ''}`, d }]);
    return { shapes, top: bottom - Math.ceil(tiles.length / across) * pitch, hasNoNames: true };
  };

  /* A column that overflows first closes its gaps, then shrinks its tiles, and at last loses its names. */
  const drawTiles = (tiles, greys, cell, hasNames) => {
    const shown = tiles.length > cell.fullest ? tiles.filter(Boolean) : tiles;
    return (hasNames && shown.length * ROW.least <= cell.height ? withNames : asSquares)(shown, greys, cell);
  };

  Object.assign(window.wall, { drawTiles });
})();
