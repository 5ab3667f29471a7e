/* Highlights what contains the text in the field above the board: everything else fades, and nothing moves. Where the roles of a
   node are only a pattern, the server says which nodes have a match. */
window.clusterConsole.eachPage(({ listen }) => {
  const page = window.clusterConsole,
    main = document.getElementById('main'),
    field = main.querySelector('[data-highlight]'),
    TYPING_PAUSE = 250,
    REPEAT_AFTER = 1500;
  let found = null /* the ids of nodes with a match; null until the server has answered */,
    timer = 0;

  const text = () => field.value.trim().toLowerCase();
  const highlight = () => {
    const wanted = text();
    for (const card of page.cardsOfBoard()) {
      const isMatch = card.dataset.name.toLowerCase().includes(wanted),
        isPattern = card.matches('.look-patterns > *');
      card.classList.toggle('is-faded', isPattern && !isMatch && found !== null && !found.has(card.dataset.node));
      for (const machine of card.querySelectorAll('.machine'))
        machine.classList.toggle('is-faded', !isMatch && !machine.dataset.words?.includes(wanted));
    }
  };

  const load = async (isQuiet) => {
    timer = 0;
    const wanted = text();
    const query = new URLSearchParams({ q: wanted, at: document.body.dataset.moment ?? '' });
    const nodes = await page.request(`${main.dataset.matches}?${query}`, {
      isQuiet,
      isWanted: () => wanted === text(),
    });
    if (!nodes) return;
    found = new Set(JSON.parse(nodes));
    highlight();
  };
  const loadAfter = (pause) => {
    if (main.querySelector('.look-patterns') && text()) timer ||= setTimeout(load, pause, pause === REPEAT_AFTER);
  };
  field.addEventListener('input', () => {
    clearTimeout(timer);
    timer = 0;
    if (!text()) found = null;
    highlight();
    loadAfter(TYPING_PAUSE);
  });
  listen(document, 'live:frame', () => {
    if (!text()) return;
    highlight();
    loadAfter(REPEAT_AFTER);
  });

  /* Enter and the down arrow go from the text to the first match. */
  field.addEventListener('keydown', (event) => {
    if (!text() || !['Enter', 'ArrowDown'].includes(event.key)) return;
    event.preventDefault();
    page.goToFirst((element) => !element.closest('.is-faded'));
  });
  listen(
    document,
    'keydown',
    (event) => {
      const isTyping = event.target.closest?.('input, textarea, select') || document.querySelector('dialog[open]');
      if (event.key !== '/' || isTyping || event.ctrlKey || event.altKey || event.metaKey) return;
      event.preventDefault();
      field.focus();
    },
    { capture: true },
  );
  listen(document, 'page:left', () => clearTimeout(timer));
});
