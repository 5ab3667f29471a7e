/* Keeps the selected row in sight when less of the list is visible: on a phone the details open over it, and on a large screen
   the details or the operations may become higher. */
window.clusterConsole.eachPage(({ listen, signal }) => {
  const GAP = 8;
  const list = document.getElementById('list');
  if (!list) return;
  const box = () => document.getElementById('list-body');
  const selectedRow = () => {
    const rows = document.querySelectorAll('#rows > .row[aria-selected="true"]');
    return rows.length === 1 ? rows[0] : null;
  };
  const isOverList = (details) => details && getComputedStyle(details).position === 'fixed';
  const visibleEnd = () => {
    const details = document.getElementById('details'),
      end = isOverList(details) ? details.getBoundingClientRect().top : innerHeight;
    return Math.min(box().getBoundingClientRect().bottom, end);
  };
  let end = 0;
  const keepInSight = () => {
    const before = end,
      bottom = selectedRow()?.getBoundingClientRect().bottom ?? 0;
    end = visibleEnd();
    if (bottom <= end || bottom > before + 1) return; /* also if the user has scrolled away from it */
    const scroller = getComputedStyle(box()).overflowY === 'visible' ? window : box();
    scroller.scrollBy(0, bottom - end + GAP);
  };
  listen(document, 'htmx:afterSettle', keepInSight);
  const observer = new ResizeObserver(keepInSight);
  observer.observe(list);
  signal.addEventListener('abort', () => observer.disconnect());
});
