/* Updates an open menu and its submenu together with the actions pane, so that they offer what is possible now. */
(() => {
  const marksOpenSubmenu = (name, item) => name === 'aria-expanded' && item.getAttribute(name) === 'true';
  const latestRequests = new Map();

  const update = async (box) => {
    const url = box.dataset.url;
    const request = window.clusterConsole.request(url, { isQuiet: true });
    latestRequests.set(box, request);
    const text = await request;
    if (!text || latestRequests.get(box) !== request || box.hidden || box.dataset.url !== url) return;
    const fresh = box.cloneNode(false);
    fresh.innerHTML = text;
    window.clusterConsole.morph(box, fresh, { inside: true, keepsAttribute: marksOpenSubmenu });
    window.htmx.process(box);
    window.htmx.trigger(box, 'htmx:afterSettle', {}); /* a line may have moved under the pointer */
  };

  document.addEventListener('htmx:afterSettle', ({ target }) => {
    if (target.id !== 'actions') return;
    for (const box of document.querySelectorAll('.menu[data-url]:not([hidden])')) update(box);
  });
})();
