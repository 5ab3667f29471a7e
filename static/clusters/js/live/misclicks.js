/* Ignores clicks on a button that has just appeared under a resting mouse pointer, for example because Cancel became Undo, or
   because a new line moved all others. The button works as soon as the pointer moves or a moment has passed. */
(() => {
  const MOMENT = 700;
  let pointedAt,
    changed = 0;
  /* An action stays the same one when another object is selected. A form that is new has to be read first. */
  const buttonAt = (element) => {
    const button = element.closest?.('[hx-post]');
    return !button || button.matches('form')
      ? button
      : button.id || `${button.getAttribute('hx-post')} ${button.getAttribute('hx-vals')}`;
  };
  for (const moment of ['live:frame', 'htmx:afterSettle'])
    document.addEventListener(moment, () => {
      changed = Date.now();
    });
  document.addEventListener(
    'pointermove',
    (event) => {
      if (event.movementX || event.movementY) pointedAt = buttonAt(event.target);
    },
    { capture: true, passive: true },
  );
  document.addEventListener(
    'click',
    (event) => {
      if (event.pointerType !== 'mouse' || !event.detail || pointedAt === undefined || Date.now() - changed > MOMENT)
        return;
      const pressed = buttonAt(event.target);
      if (!pressed || pressed === pointedAt) return;
      event.preventDefault();
      event.stopImmediatePropagation();
    },
    true,
  );
})();
