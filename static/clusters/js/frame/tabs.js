/* Tabs with a period keep that of the open page, which the user may have changed since the page was loaded. */
(() => {
  const passPeriod = (event) => {
    const tab = event.target.closest?.('#page-tabs:has([data-has-period][aria-current]) [data-has-period]');
    if (!tab) return;
    const here = new URLSearchParams(location.search),
      there = new URL(tab.href);
    for (const name of ['last', 'from', 'to'])
      if (here.get(name)) there.searchParams.set(name, here.get(name));
      else there.searchParams.delete(name);
    tab.href = there;
  };
  for (const name of ['pointerdown', 'click']) document.addEventListener(name, passPeriod);
})();
