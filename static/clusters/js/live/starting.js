/* A page that has just arrived is current, so it says "Connecting" only if that takes longer than a second. */
(() => {
  const SAY_CONNECTING_AFTER = 1e3;
  const label = document.querySelector('[data-starting]');
  if (!label) return;
  const observer = new MutationObserver(() => showOwnText());
  const showOwnText = () => {
    observer.disconnect();
    delete label.dataset.starting;
  };
  observer.observe(label, { childList: true });
  setTimeout(showOwnText, SAY_CONNECTING_AFTER);
})();
