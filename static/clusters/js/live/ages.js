/* Keeps how old the data of each cluster is. The server says so with the page and at every heartbeat. */
(() => {
  let seen = new Map();
  let unread = new Map();

  const readAges = (text) => {
    const ages = text
      .split(' ')
      .filter(Boolean)
      .map((entry) => entry.split('='));
    seen = new Map(ages);
    unread = new Map(ages.filter(([, , isUnread]) => isUnread).map(([id, at]) => [Number(id), Date.parse(at)]));
  };

  /* times.js counts on from these moments. Frames between two heartbeats have no ages. */
  const updateAges = () => {
    const position = document.getElementById('at')?.dataset;
    if (!position) return; /* the page shows an earlier moment */
    if (position.now) window.clusterConsole.setTime(position.now);
    if (position.now || position.seen) readAges(position.seen);
    for (const age of document.querySelectorAll('time[data-seen-of]')) {
      const at = seen.get(age.dataset.seenOf);
      if (at && age.dateTime !== at) age.dateTime = at;
    }
    window.clusterConsole.showUnread?.();
  };

  Object.assign(window.clusterConsole, {
    updateAges,
    /* By the id of each cluster that the console no longer reads: the time of its last data. */
    unreadClusters: () => unread,
    readsAnyCluster: () => seen.size > unread.size,
  });
})();
