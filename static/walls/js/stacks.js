/* Remembers the order of the roles on each node, so that a tile keeps its place. A role that arrives lands on top. One that
   leaves keeps its place empty until the moves have ended. */
(() => {
  const ARRIVED_FOR = 300e3;
  const known = new Map(); /* by cluster: the numbers of the roles on each node, and when roles have arrived */

  /* Return the tiles of each node, from the bottom. An empty place is null. */
  const stack = (cluster, now) => {
    const before = known.get(cluster.id),
      isSame = before?.orders.length === cluster.columns.length,
      arrivals = new Map([...(isSame ? before.arrivals : [])].filter(([, at]) => now - at < ARRIVED_FOR)),
      keepsGaps = cluster.moves.length > 0;
    const stacks = cluster.columns.map((column, node) => {
      const numbers = column.roles ? column.roles.split(' ').map(Number) : [],
        tiles = new Map(
          numbers.map((number, at) => [number, { number, look: column.looks[at], name: column.names?.[at] }]),
        ),
        kept = isSame ? before.orders[node].map((number) => tiles.get(number) ?? null) : [],
        stayed = new Set(kept),
        added = [...tiles.values()].filter((tile) => !stayed.has(tile)).reverse();
      for (const tile of isSame ? added : []) arrivals.set(tile.number, now);
      while (kept.at(-1) === null && (added.length || !keepsGaps)) kept.pop();
      return [...(keepsGaps ? kept : kept.filter(Boolean)), ...added];
    });
    for (const tile of arrivals.size ? stacks.flat() : []) if (tile) tile.hasArrived = arrivals.has(tile.number);
    known.set(cluster.id, { orders: stacks.map((tiles) => tiles.map((tile) => tile?.number)), arrivals });
    return stacks;
  };
  const keepOnly = (clusters) => {
    const shown = new Set(clusters.map((cluster) => cluster.id));
    for (const id of known.keys()) if (!shown.has(id)) known.delete(id);
  };
  /* Whether an outline has been shown long enough */
  const isOutlineOver = (now) =>
    [...known.values()].some(({ arrivals }) => [...arrivals.values()].some((at) => now - at >= ARRIVED_FOR));

  Object.assign(window.wall, { stack, keepOnly, isOutlineOver });
})();
