/* Shows that a request is under way which the user has started. Its control takes no second click at once. The spinner and
   the bar wait a moment, so that quick responses do not flicker. */
(() => {
  const SIGN_AFTER = 300;
  const WAITING_AFTER = 10e3;
  const bar = document.getElementById('request-bar');
  const slowRequests = new Set();

  const setSlow = (request, isSlow) => {
    if (isSlow) slowRequests.add(request);
    else slowRequests.delete(request);
    bar.hidden = slowRequests.size === 0;
  };

  /* Return a function that ends the signs. `control` may be null. `onWaiting` is called if the request takes long. */
  const showBusy = (control, onWaiting = () => {}) => {
    const request = Symbol('request');
    control?.setAttribute('aria-busy', 'true');
    control?.setAttribute('data-busy', '');
    const sign = setTimeout(() => {
      control?.setAttribute('data-busy', 'slow');
      setSlow(request, true);
    }, SIGN_AFTER);
    const waiting = setTimeout(onWaiting, WAITING_AFTER);
    return () => {
      clearTimeout(sign);
      clearTimeout(waiting);
      control?.removeAttribute('aria-busy');
      control?.removeAttribute('data-busy');
      setSlow(request, false);
    };
  };

  const ignoreIfBusy = (event, control) => {
    if (!control?.closest('[data-busy]')) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  addEventListener('click', (event) => ignoreIfBusy(event, event.target), true);
  addEventListener('submit', (event) => ignoreIfBusy(event, event.submitter), true);

  window.clusterConsole = Object.assign(window.clusterConsole ?? {}, { showBusy });
})();
