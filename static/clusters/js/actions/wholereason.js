/* Shows the whole reason of a refused entry when it is chosen. A tooltip alone reaches neither keyboard nor touch. */
(() => {
  const GAP = 4,
    MARGIN = 8;
  const box = document.getElementById('whole-reason');
  if (!box) return;

  const hide = () => {
    if (box.matches(':popover-open')) box.hidePopover();
  };

  const show = (entry, reason) => {
    box.textContent = reason;
    box.showPopover();
    const { left, top, bottom } = entry.getBoundingClientRect();
    const fitsBelow = bottom + GAP + box.offsetHeight < innerHeight - MARGIN;
    box.style.left = `${Math.max(MARGIN, Math.min(left, innerWidth - box.offsetWidth - MARGIN))}px`;
    box.style.top = `${fitsBelow ? bottom + GAP : top - GAP - box.offsetHeight}px`;
    window.clusterConsole.announce(reason);
  };

  /* While capturing, because menu.js lets no click on a refused entry go further. */
  document.addEventListener(
    'click',
    ({ target }) => {
      const entry = target.closest('[aria-disabled="true"]');
      const reason = entry?.querySelector('[data-why]');
      hide();
      if (reason) show(entry, reason.textContent.trim());
    },
    true,
  );
  for (const name of ['pointerdown', 'keydown', 'focusout']) document.addEventListener(name, hide, true);
  document.addEventListener('wheel', hide, { passive: true });
})();
