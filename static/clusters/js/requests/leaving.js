/* Shows that another page is loading. The browser does not say if it stays, so the signs end by themselves. The button
   of a form that downloads a file has `data-download`. */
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
    if (performance.now() - pressedAt > SAME_CLICK) pressed = null;
    if (pressed?.matches('[data-download]')) return;
    endBar = page.showBusy(null, end);
    endControl = page.showBusy(pressed);
    /* A form must not be sent twice. A link can be tried again. */
    if (!pressed?.form) setTimeout(endControl, DOUBLE_CLICK);
  });
  addEventListener('pageshow', end);
})();
