/* Opens a new machine when its creation has ended. */
new MutationObserver((changes, observer) => {
  const next = document.querySelector('#creation')?.dataset.next;
  if (next) {
    observer.disconnect();
    location.replace(next);
  }
}).observe(document.querySelector('#main'), { attributes: true, childList: true, subtree: true });
