/* Ignores a click that was meant for something else: an update has just moved another row, link or button to this place. */
(() => {
  const MOMENT = 400 /* people need about this long to see that something has moved */,
    TARGETS = '#rows > .row, a[href], button, summary, [role="menuitem"]';
  let layouts = [];

  const addressOf = (target) =>
    ['href', 'hx-post', 'hx-get', 'aria-label'].map((name) => target.getAttribute(name)).join(' ');
  /* Without its text, a new button would count as another one that has moved. */
  const nameOf = (target) => target.id || addressOf(target).trim() || target.textContent.trim();
  const hasPlace = ({ width, height }) => width && height;

  /* Remember where everything is. Call this before an update from the server changes the page. */
  const rememberLayout = () => {
    const at = Date.now();
    layouts = layouts.filter((layout) => at - layout.at < MOMENT);
    const places = [...document.querySelectorAll(TARGETS)].map((target) => [
      nameOf(target),
      target.getBoundingClientRect(),
    ]);
    layouts.push({ at, places: places.filter(([, box]) => hasPlace(box)) });
  };

  const wasElsewhere = (event) => {
    const layout = layouts.find(({ at }) => Date.now() - at < MOMENT),
      target = event.target.closest?.(TARGETS);
    if (!layout || !target || !event.isTrusted || event.pointerType === 'touch') return false;
    const isHere = ([, box]) =>
      event.clientX >= box.left && event.clientX < box.right && event.clientY >= box.top && event.clientY < box.bottom;
    const name = nameOf(target),
      before = layout.places.filter(([other]) => other === name);
    return before.length > 0 && !before.some(isHere) && layout.places.some(isHere);
  };
  const refuse = (event) => {
    if (!event.clientX && !event.clientY) return; /* by keyboard */
    if (!wasElsewhere(event)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  for (const name of ['click', 'contextmenu', 'dblclick']) document.addEventListener(name, refuse, true);
  /* After scrolling, everything is elsewhere because the user wanted it. */
  for (const name of ['scroll', 'resize'])
    addEventListener(name, () => (layouts = []), { capture: true, passive: true });
  document.addEventListener('page:left', () => (layouts = []));
  window.clusterConsole = Object.assign(window.clusterConsole ?? {}, { rememberLayout });
})();
