/* Shows that another page is loading. The browser does not say if it stays, as after a download, so the signs end by
   themselves. */
(() => {
  const SAME_CLICK = 100;
  const DOUBLE_CLICK = 1e3;
  const page = window.clusterConsole;
  let pressed = null;
  let pressedAt = 0;
  let endBar = () => {};
  let endControl = () => {};

  const end = () => {
    endBar();
    endControl();
  };
  const remember = (control) => {
    pressed = control;
    pressedAt = performance.now();
  };
  addEventListener('click', ({ target }) => remember(target.closest?.('a[href], button') ?? null), true);

  addEventListener('beforeunload', (event) => {
    end();
    if (event.defaultPrevented) return; /* the browser asks first */
    endBar = page.showBusy(null, end);
    if (performance.now() - pressedAt > SAME_CLICK) return;
    endControl = page.showBusy(pressed);
    /* A form must not be sent twice. A link can be tried again. */
    if (!pressed?.form) setTimeout(endControl, DOUBLE_CLICK);
  });
  addEventListener('pageshow', end);
})();
