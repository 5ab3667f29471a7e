/* Draws a node: its plate, and what stands above it while it has no roles. */
(() => {
  const { text, box, sign, bar, runs, measure } = window.wall;
  const STEP = 56;

  const lastHour = (values, x, y, width) =>
    runs(values, (value, place) => [
      x + (place * width) / (values.length - 1),
      y + 28 - (28 * value) / Math.max(...values, 40),
    ]).map((points) => ['polyline', { class: 'spark', points: points.join(' ') }]);

  const largePlate = (node, hour, { x, width }, y, memoryWord, down) => {
    const isCalm = node.look === 'calm',
      hasSign = !isCalm && width >= 150,
      count = down && isCalm ? measure(String(down), 32, 700) : 0,
      room = width - (hasSign ? 50 : 20) - count,
      size = measure(node.label, 32, 600) <= Math.min(room, width - (width >= 150 ? 50 : 20)) ? 32 : 22,
      label = text(node.label, x + 10, y + 35, size, { weight: 600, width: room, isName: true, look: 'name' });
    if (!isCalm)
      return [
        label,
        hasSign && sign(node.sign || node.look, x + width - 36, y + 11, 26),
        text(node.status, x + 10, y + 62, 21, { weight: 600, width: width - 18 }),
      ];
    const left = x + 22 + measure(node.label, size, 600),
      word = measure(memoryWord, 20) + 10,
      hasWord = width - word >= 60,
      start = x + 10 + (hasWord ? word : 0);
    const memory = [
      hasWord && text(memoryWord, x + 10, y + 62, 20, { look: 'quiet' }),
      ...bar(node.memory, start, y + 52, x + width - 10 - start),
    ];
    return [
      label,
      count && text(String(down), x + width - 10, y + 35, 32, { weight: 700, anchor: 'end', look: 'is-critical' }),
      ...(hour && !down && x + width - left >= 44 ? lastHour(hour, left, y + 10, x + width - 10 - left) : []),
      ...(node.memory === null ? [] : memory),
    ];
  };

  const smallPlate = (node, { x, width }, y, down) => {
    const isCalm = node.look === 'calm' && !down,
      count = down ? measure(String(down), 20, 700) + 4 : 0,
      room = width - 14 - (isCalm ? 0 : count || 22),
      whole = `${node.label} ${node.status}`,
      words = !isCalm && !down && measure(whole, 20, 600) <= room ? whole : node.label,
      left = x + 15 + measure(node.label, 20, 480);
    const label = text(words, x + 7, y + 24, 20, { weight: isCalm ? 480 : 600, width: room, isName: true });
    if (down)
      return [
        label,
        text(String(down), x + width - 7, y + 24, 20, { weight: 700, anchor: 'end', look: 'is-critical' }),
      ];
    if (!isCalm) return [label, sign(node.sign || node.look, x + width - 25, y + 8, 18)];
    return [
      label,
      ...(node.memory !== null && x + width - left >= 20 ? bar(node.memory, left, y + 13, x + width - 7 - left) : []),
    ];
  };

  /* The steps of a node that is being patched */
  const steps = ([words, present], { x, y, width, height }) => {
    const shapes = words.map((word, place) => {
      const at = y + height - 28 - (words.length - 1 - place) * STEP,
        state = place < present ? 'done' : place === present ? 'going' : 'later';
      return [
        'g',
        { class: `step ${state}` },
        ['path', { d: `M${x + 24} ${at + 9}v${place === words.length - 1 ? 22 : STEP - 18}` }],
        ['circle', { cx: x + 24, cy: at, r: 9 }],
        text(word, x + 46, at + 8, 24, { weight: place === present ? 640 : 440, width: width - 46 }),
      ];
    });
    return { shapes, top: y + height - words.length * STEP };
  };

  /* The outline of the roles that a failed node has had */
  const failedOver = (note, { x, y, width, height }) => {
    const tall = Math.min(height, 260),
      words = note.split(' '),
      lines = [words.slice(0, 2).join(' '), words.slice(2).join(' ')];
    const middle = (line, place) =>
      text(line, x + width / 2, y + height - tall / 2 - 5 + 27 * place, 22, { anchor: 'middle', width: width - 10 });
    const shapes = [
      box('gap lost', x + 1, y + height - tall, width - 2, tall - 2),
      ...(width >= 140 && tall >= 70 ? lines.map(middle) : []),
    ];
    return { shapes, top: y + height - tall };
  };

  /* Return what takes the place of the tiles, in the form of `drawTiles`, or null. Routes end at its top. */
  const drawEmpty = (node, cell) => {
    if (node.looks) return null;
    if (node.steps && cell.isLarge && cell.height >= STEP * node.steps[0].length) return steps(node.steps, cell);
    return node.note ? failedOver(node.note, cell) : null;
  };

  /* `tiles` is the result of `drawEmpty` or `drawTiles`. Without names, a node with roles down gets a frame and their count. */
  const drawNode = (node, tiles, hour, cell, memoryWord) => {
    const y = cell.y + cell.height + 4,
      down = tiles.hasNoNames ? node.looks.replace(/[^ds]/g, '').length : 0,
      look = down && !cell.isLarge && node.look === 'critical' ? 'outage' : node.look;
    const plate = cell.isLarge ? largePlate(node, hour, cell, y, memoryWord, down) : smallPlate(node, cell, y, down),
      top = Math.min(tiles.top, y - 8) - 3;
    return [
      ...tiles.shapes,
      ['g', { class: `node ${look}` }, box('plate', cell.x, y, cell.width, cell.plate, cell.isLarge ? 8 : 5), ...plate],
      down && box('frame', cell.x - 2, top, cell.width + 4, y + cell.plate + 2 - top, 7),
    ];
  };

  Object.assign(window.wall, { drawEmpty, drawNode });
})();
