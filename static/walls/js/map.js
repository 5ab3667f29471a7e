/* Draws the map from the list #wall-map, which the server keeps current: roles stand on nodes, and nodes on their cluster. */
(() => {
  const { show, text, box, sign, bar, measure, arrange, cellsOf, stack, keepOnly } = window.wall;
  const { drawTiles, drawEmpty, drawNode, drawRoutes } = window.wall;
  const MAX_NAMED_CARDS = 100,
    SMALLEST_TEXT = 20;

  const readClusters = () => {
    const clusters = [];
    for (const piece of document.getElementById('wall-map').children) {
      const data = JSON.parse(piece.dataset.drawn);
      if (piece.id.startsWith('wall-cluster-')) clusters.push({ moves: [], ...data, columns: [] });
      else clusters.at(-1).columns.push(data);
    }
    return clusters;
  };

  let layout = { key: '' };
  const placesOf = (clusters, width, height) => {
    const sizes = clusters.map((cluster) => ({
        nodes: cluster.nodes.length,
        roles: cluster.roles,
        nameWidth: Math.ceil(measure(cluster.longestName, 20)),
        hasColumns: cluster.columns.length > 0,
      })),
      key = JSON.stringify([sizes, width, height]);
    if (key !== layout.key) layout = { key, places: arrange(sizes, width, height) };
    return layout.places;
  };

  /* What stands at the end of a caption, if there is room between `left` and `right` */
  const aside = (found, left, right, y) => {
    if (!found) return [];
    const weight = found.isAlarm ? 620 : 440,
      after = found.isAlarm ? 14 : found.percent === undefined ? 0 : 112,
      start = right - after - measure(found.text, 22, weight);
    if (start - (found.isAlarm ? 60 : 24) < left) return [];
    const words = text(found.text, start, y, 22, { weight });
    if (!found.isAlarm) return [words, ...(after ? bar(found.percent, right - 100, y - 12, 100) : [])];
    return [
      [
        'g',
        { class: 'node outage' },
        box('plate', start - 44, y - 25, right - start + 44, 35),
        sign('down', start - 33, y - 19, 23),
        words,
      ],
    ];
  };

  /* Return the words as one line, or as two. The first ends with a sentence, if the rest then fits. */
  const twoLines = (words, fits) => {
    if (fits(words)) return [words];
    const all = words.split(' '),
      divided = all.map((_word, last) => [all.slice(0, last + 1).join(' '), all.slice(last + 1).join(' ')]),
      possible = divided.filter(([first]) => fits(first)).reverse();
    return possible.find(([first, rest]) => first.endsWith('.') && fits(rest)) ?? possible[0] ?? [words];
  };

  /* Return as many whole sentences as two lines hold. */
  const wrap = (words, fits, marked) => {
    const sentences = words.split('. '),
      choices = sentences.map((_sentence, last) => twoLines(marked(sentences.slice(0, last + 1).join('. ')), fits));
    return choices.filter((lines) => lines.every(fits)).at(-1) ?? choices[0];
  };

  const caption = (cluster, place, isLarge, isOld) => {
    const [size, smaller] = isLarge && measure(cluster.name, 32, 620) + 250 <= place.width ? [32, 26] : [26, 22],
      y = place.y + place.height - 12,
      right = place.x + place.width,
      room = Math.max(place.width * 0.6, place.width - 220),
      left = place.x + Math.min(measure(cluster.name, size, 620), room) + 16,
      weight = cluster.tone === 'calm' || isOld ? 440 : 600;
    const name = text(cluster.name, place.x, y, size, { weight: 620, width: room, isName: true, look: 'name' }),
      style = { weight, width: right - left, look: `is-${cluster.tone}` },
      marked = (words) => (isOld ? `[${words}]` : words),
      fitsAt = (letters) => (words) => words && measure(words, letters, weight) <= style.width,
      whole = [!isOld && place.form !== 'names' && cluster.named, marked(cluster.caption)].find(fitsAt(smaller));
    if (whole) {
      const end = isOld ? [] : aside(cluster.aside, left + measure(whole, smaller, weight), right, y);
      return [name, text(whole, left, y, smaller, style), ...end];
    }
    const lines = wrap(cluster.caption, fitsAt(SMALLEST_TEXT), marked),
      top = lines.length > 1 ? y - 9 : y;
    return [name, ...lines.map((line, row) => text(line, left, top + row * SMALLEST_TEXT, SMALLEST_TEXT, style))];
  };

  const withColumns = (cluster, place, { readings, now, memoryWord }, isOld) => {
    const { cells, isLarge } = cellsOf(place),
      stacks = stack(cluster, now),
      moves = isOld ? [] : cluster.moves,
      own = isOld ? null : readings?.clusters[cluster.id],
      look = isOld ? 'old' : '';
    for (const move of moves.filter((move) => move.role)) {
      const { name } = stacks[move.from].find((tile) => tile?.number === move.role) ?? {},
        target = stacks[move.to];
      while (target.at(-1) === null) target.pop();
      target.push({ look: 'coming', name, percent: move.percent });
    }
    const tiles = cells.map(
        (cell, node) =>
          drawEmpty(cluster.columns[node], cell) ?? drawTiles(stacks[node], own?.roles, cell, place.form === 'names'),
      ),
      ends = cells.map((cell, node) => ({
        x: cell.x + cell.width / 2,
        width: cell.width,
        top: tiles[node].top,
        row: cell.y,
      }));
    const node = (cell, at) => drawNode(cluster.columns[at], tiles[at], own?.hours?.[at], cell, memoryWord);
    return [
      ...cells.map((cell, at) => ['g', { class: `column ${look}` }, ...node(cell, at)]),
      ['g', { class: `caption ${look}`, 'data-cluster': cluster.id }, ...caption(cluster, place, isLarge, isOld)],
      [
        'g',
        {},
        ...drawRoutes(
          moves.filter((move) => move.role || ends[move.from].row === ends[move.to].row),
          ends,
          place.y,
        ),
      ],
    ];
  };

  const marks = (cluster, greys, { x, y, width, height }) => {
    const pitch = Math.min(24, (width - 16) / cluster.nodes.length),
      paths = new Map();
    cluster.nodes.forEach((look, node) => {
      const style = look === 'calm' ? `running load-${greys?.[node] ?? '-'}` : `mark-${look}`,
        side = Math.round(pitch * 8.5) / 10;
      paths.set(
        style,
        `${paths.get(style) ?? ''}M${Math.round((x + 8 + node * pitch) * 10) / 10} ${Math.round(y + height - 17)}h${side}v11h-${side}z`,
      );
    });
    return [...paths].map(([style, d]) => ['path', { class: `squares ${style}`, d }]);
  };

  const card = (cluster, place, { readings, silentWord, isLost }, isOld, hasName) => {
    const { x, y, width, height } = place,
      isSilent = isOld && !isLost,
      look = isSilent ? 'unknown' : cluster.look === 'down' ? 'outage' : cluster.look,
      isCalm = look === 'calm',
      plate = box('plate', x, y, width, height, Math.min(6, height / 4)),
      attributes = { class: `node card ${look}${isLost ? ' old' : ''}`, 'data-cluster': cluster.id };
    if (isCalm && !hasName) return ['rect', { ...plate[1], class: 'plain-card', 'data-cluster': cluster.id }];
    if (height < 44 || width < 120) {
      const name =
        height >= 24 &&
        text(cluster.name, x + 4, y + height / 2 + 7, 20, {
          weight: isCalm ? 440 : 640,
          width: width - 8,
          isName: true,
        });
      return ['g', attributes, plate, name];
    }
    const room = width - (isCalm ? 16 : 42),
      top = y + (height - 44) / 2,
      name = text(cluster.name, x + 8, top + 19, 20, { weight: isCalm ? 440 : 640, width: room, isName: true });
    if (isCalm)
      return ['g', attributes, plate, name, ...marks(cluster, !isOld && readings?.clusters[cluster.id]?.nodes, place)];
    const usualSign = look === 'outage' ? 'down' : look;
    const status = text(isSilent ? silentWord : cluster.short, x + 8, top + 40, 20, { weight: 600, width: room });
    return [
      'g',
      attributes,
      plate,
      name,
      status,
      sign((!isSilent && cluster.sign) || usualSign, x + width - 31, y + height / 2 - 12, 24),
    ];
  };

  /* `view` has the size, the readings, the time, whether the connection is lost, and the ids of `silent` clusters. */
  const drawMap = (drawing, clusters, view) => {
    const places = placesOf(clusters, view.width, view.height),
      words = { ...view, memoryWord: drawing.dataset.memory, silentWord: drawing.dataset.silent };
    keepOnly(clusters);
    const parts = clusters.flatMap((cluster, number) => {
      const isOld = view.isLost || cluster.isOld || view.silent.has(cluster.id),
        place = places[number];
      return place.form === 'card'
        ? [card(cluster, place, words, isOld, clusters.length <= MAX_NAMED_CARDS)]
        : withColumns(cluster, place, words, isOld);
    });
    show(drawing, parts);
    drawing.classList.toggle(
      'low',
      clusters.some((cluster) => cluster.moves.length || cluster.look === 'down'),
    );
  };

  Object.assign(window.wall, { readClusters, drawMap });
})();
