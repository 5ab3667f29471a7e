/* Makes up for what the browsers of televisions lack. This script runs before all others of a wall. */
(() => {
  /* Chromium has this from version 103 on. */
  AbortSignal.timeout ??= (milliseconds) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(), milliseconds);
    return controller.signal;
  };

  /* A time zone that is newer than the browser, such as Europe/Kyiv, would stop all scripts. The wall then uses the zone
     of the screen, and names that below its clock. */
  const page = document.documentElement;
  try {
    Intl.DateTimeFormat('en', { timeZone: page.dataset.zone });
  } catch {
    page.dataset.zone = Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC';
  }
})();
