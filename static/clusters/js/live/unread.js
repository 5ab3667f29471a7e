/* Marks the data of clusters that the console no longer reads. Fragments cannot contain this mark: they are rendered
   after a stored change, and a console with a full disk stores none. */
(() => {
  const { unreadClusters, readsAnyCluster, setText, writeTimes, announce, everySecond } = window.clusterConsole;
  let hasMarks = false;
  let announced = 0;

  const writeNotice = (notice, times) => {
    const text = notice.querySelector('[data-one]');
    if (text) setText(text, times.length === 1 ? text.dataset.one : text.dataset.many.replace('{count}', times.length));
    notice.querySelector('time').dateTime = new Date(Math.min(...times)).toISOString();
    writeTimes(notice);
    const { health } = document.body.dataset;
    if (health) Object.assign(notice.querySelector('a'), { href: health, hidden: false });
  };

  /* The strip of a cluster that does not respond has no such notice, because it is marked already. */
  const markStrip = (unread) => {
    const notice = document.getElementById('unread');
    const own = Number(notice?.dataset.cluster);
    const times = own ? [unread.get(own)].filter(Boolean) : [...unread.values()];
    const isUnread = Boolean(notice) && times.length > 0;
    const isWholePage = isUnread && (Boolean(own) || !readsAnyCluster());
    document.getElementById('live')?.classList.toggle('is-unread', isWholePage);
    if (!notice) return;
    notice.hidden = !isUnread;
    notice.closest('.strip').classList.toggle('is-unread', isUnread);
    notice.closest('.strip').classList.toggle('is-old', isWholePage);
    if (isUnread) writeNotice(notice, times);
    if (times.length !== announced) announce(isUnread ? notice.querySelector('b').textContent : notice.dataset.over);
    announced = times.length;
  };

  const showUnread = () => {
    const unread = unreadClusters();
    if (!unread.size && !hasMarks) return;
    hasMarks = unread.size > 0;
    markStrip(unread);
    for (const line of document.querySelectorAll('.cluster-row[data-number], #treebox [data-number]'))
      line.classList.toggle('is-unread', unread.has(Number(line.dataset.number)));
  };

  /* A page that was kept for Back may have marks. */
  document.addEventListener('page:left', () => {
    hasMarks = true;
    announced = 0;
  });
  window.clusterConsole.showUnread = showUnread;
  /* A part that is loaded again arrives without its mark. */
  everySecond(showUnread);
})();
