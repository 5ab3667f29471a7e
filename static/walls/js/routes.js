/* Draws the way of each role that moves, from the top of one stack to the top of another. */
(() => {
  const { text, box, rounded } = window.wall;
  const MAX_ROUTES = 4,
    LANE = 34,
    MARKER = { width: 76, height: 28 };

  /* `ends` has for each node its middle `x`, its `width` and the `top` of its stack. Routes stay below `ceiling`. */
  const drawRoutes = (moves, ends, ceiling) => {
    const taken = [];
    return moves.slice(0, MAX_ROUTES).flatMap((move) => {
      const from = ends[move.from],
        to = ends[move.to],
        way = Math.sign(to.x - from.x) || 1,
        start = rounded(from.x + way * Math.min(14, from.width / 6)),
        end = rounded(to.x),
        [left, right] = [Math.min(start, end), Math.max(start, end)];
      const between = ends.filter((one) => one.row === from.row && one.x >= left - 20 && one.x <= right + 20),
        crossed = taken.filter((other) => other.left < right && other.right > left),
        above = Math.min(to.top, ...between.map((one) => one.top), ...crossed.map((other) => other.y + 24 - LANE)),
        y = rounded(Math.max(Math.min(above, from.top) - 24, ceiling + 3));
      const hasMarker = typeof move.percent === 'number' && right - left > MARKER.width + 16,
        at = hasMarker ? start + way * (46 + ((right - left - 92) * move.percent) / 100) : start,
        radius = Math.max(0, Math.min(14, (right - left) / 2, from.top - y, to.top - y));
      const rise = `M${start} ${rounded(from.top)}V${y + radius}q0 ${-radius} ${way * radius} ${-radius}`,
        fall = `H${end - way * radius}q${way * radius} 0 ${way * radius} ${radius}V${rounded(to.top)}`,
        isFree = crossed.every(
          (other) => Math.abs(other.at - at) > MARKER.width || Math.abs(other.y - y) >= MARKER.height,
        ),
        hasRoom = between.every(
          (one) => one.top - y >= MARKER.height / 2 || Math.abs(one.x - at) > (one.width + MARKER.width) / 2,
        );
      taken.push({ left, right, y, at });
      if (!hasMarker) return [['path', { class: move.role ? 'route ahead' : 'route lost', d: rise + fall }]];
      const marker = [
        box('', at - MARKER.width / 2, y - MARKER.height / 2, MARKER.width, MARKER.height, 14),
        text(`${move.percent} %`, at, y + 8, 21, { weight: 700, anchor: 'middle' }),
      ];
      return [
        ['path', { class: 'route', d: `${rise}H${rounded(at)}` }],
        ['path', { class: 'route ahead', d: `M${rounded(at)} ${y}${fall}` }],
        ['g', { class: 'head' }, ...(isFree && hasRoom ? marker : [['circle', { cx: at, cy: y, r: 8 }]])],
      ];
    });
  };

  Object.assign(window.wall, { drawRoutes });
})();
