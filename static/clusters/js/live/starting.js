/* A page that has just arrived is current, so it says "Connecting" only if that takes longer than a second. */
(() => {
  const SAY_CONNECTING_AFTER = 1e3;
  const label = document.querySelector('[data-starting]');
  if (!label) return;
  let timer = 0;
  const observer = new MutationObserver(() => showOwnText());
  const showOwnText = () => {
    observer.disconnect();
    clearTimeout(timer);
    delete label.dataset.starting;
  };
  const wait = () => {
    observer.observe(label, { childList: true });
    timer = setTimeout(showOwnText, SAY_CONNECTING_AFTER);
  };
  document.addEventListener('page:left', showOwnText);
  document.addEventListener('page:shown', ({ detail }) => detail.isKept || wait());
  wait();
})();
