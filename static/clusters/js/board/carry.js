/* Moves a role to another node: drag it, or press M and the number of the node. Meanwhile, each card says whether the role fits
   there. Both ways open the dialog of the move with that node selected. */
window.clusterConsole.eachPage(({ listen, signal }) => {
  const page = window.clusterConsole,
    main = document.getElementById('main'),
    bar = () => document.getElementById('carrying'),
    REPEAT_AFTER = 1500,
    DRAG_AFTER = 6;
  let carried = null; /* the ids of the roles, the tile, and what the server has answered */

  const answerOf = (card) => carried.answers.find((answer) => answer.dataset.node === card?.dataset.node);

  /* Show the answers in the cards. An update of a card removes them, so this is repeated after each one. */
  const show = () => {
    main.classList.toggle('is-choosing', carried !== null);
    bar().hidden = carried === null;
    if (!carried) return;
    const title = bar().querySelector('[data-title]');
    if (title.innerHTML !== carried.title) title.innerHTML = carried.title; /* screen readers read each change */
    document.getElementById(carried.tile)?.classList.add('is-carried');
    page.cardsOfBoard().forEach((card, place) => {
      const answer = answerOf(card),
        number = answer?.querySelector('kbd');
      if (number) page.setText(number, place < 9 ? String(place + 1) : '');
      if (answer && answer.parentElement !== card.firstElementChild) card.firstElementChild.append(answer);
    });
    if (document.activeElement === document.body) answerOf({ dataset: { node: carried.focused } })?.focus();
  };

  /* Ask the server whether the roles fit. */
  const load = async (mine) => {
    const query = new URLSearchParams(mine.ids.map((id) => ['key', id]));
    const text = await page.request(`${main.dataset.answers}?${query}`, { isWanted: () => carried === mine });
    if (carried !== mine) return;
    if (!text) {
      stop();
      return;
    }
    const parts = new DOMParser().parseFromString(text, 'text/html');
    for (const old of mine.answers) old.remove();
    mine.title = parts.querySelector('[data-title]').innerHTML;
    mine.answers = [...parts.querySelectorAll('.node-answer')].map((part) => document.importNode(part, true));
    mine.isAnswered = true;
    mine.timer = 0;
    show();
  };

  const begin = async (machine, byKeyboard) => {
    stop();
    if (document.body.matches('.past')) return;
    const selected = page.selected(),
      ids = selected.includes(machine.dataset.id) ? selected : [machine.dataset.id],
      isDisconnected = document.body.matches('.stale, .actions-off'),
      mine = { ids, tile: machine.id, answers: [], title: isDisconnected ? bar().dataset.disconnected : '' };
    carried = mine;
    show();
    if (isDisconnected) return;
    await load(mine);
    if (carried !== mine) return;
    if (mine.dropped !== undefined) drop(mine.dropped);
    else if (byKeyboard) {
      const best = main.querySelector('button.node-answer.is-best');
      (best ?? main.querySelector('button.node-answer'))?.focus();
    }
  };

  const stop = (returnsFocus = false) => {
    if (!carried) return;
    const machine = document.getElementById(carried.tile);
    for (const answer of carried.answers) answer.remove();
    clearTimeout(carried.timer);
    machine?.classList.remove('is-carried');
    carried = null;
    show();
    if (returnsFocus) machine?.focus({ preventScroll: true });
  };

  /* Open the dialog if the roles can move to the node of this card. */
  const drop = (card) => {
    if (!carried) return;
    if (!carried.isAnswered && card) {
      carried.dropped = card;
      return;
    }
    const answer = card && answerOf(card);
    if (answer?.matches('button')) answer.click();
    else stop(true);
  };
  main.addEventListener('click', (event) => {
    if (event.target.closest('[data-stop]')) stop(true);
    const answer = event.target.closest('[data-dialog]');
    if (!answer) return;
    stop(true); /* the dialog returns the focus to the tile */
    window.htmx.ajax('GET', answer.dataset.dialog, { target: '#dialog', swap: 'innerHTML', event });
  });

  /* Keys */
  main.addEventListener('focusin', (event) => {
    if (carried) carried.focused = event.target.closest('.node-answer')?.dataset.node;
  });
  listen(
    document,
    'keydown',
    (event) => {
      if (document.querySelector('dialog[open]') || event.ctrlKey || event.altKey || event.metaKey) return;
      const machine = event.target.closest?.('.machine'),
        answer = event.target.closest?.('button.node-answer');
      if (machine && event.key.toLowerCase() === 'm' && page.hasLetterKeys()) begin(machine, true);
      else if (carried && event.key === 'Escape') stop(true);
      else if (carried && /^[1-9]$/.test(event.key)) {
        const card = page.cardsOfBoard()[event.key - 1];
        if (card && answerOf(card)?.matches('button')) drop(card);
      } else if (answer && event.key.startsWith('Arrow'))
        page.nearest(answer, event.key, [...main.querySelectorAll('button.node-answer')])?.focus();
      else return;
      event.preventDefault();
      event.stopPropagation();
    },
    { capture: true },
  );

  /* Mouse and pen. A finger scrolls the page; the menu of the role has the same moves. */
  const liftTile = (machine) => {
    const copy = machine.cloneNode(true);
    for (const name of ['id', 'role', 'tabindex', 'aria-selected', 'data-id']) copy.removeAttribute(name);
    copy.className = 'machine dragged';
    copy.setAttribute('aria-hidden', 'true');
    document.body.append(copy);
    return copy;
  };
  const cardAt = (event) => document.elementFromPoint(event.clientX, event.clientY)?.closest('.node-card');
  main.addEventListener('pointerdown', (start) => {
    const machine = start.target.closest('.machine:not([data-vacant])');
    if (!machine || start.button || start.pointerType === 'touch') return;
    let dragged = null;
    const move = (event) => {
      if (!dragged) {
        if (Math.hypot(event.clientX - start.clientX, event.clientY - start.clientY) < DRAG_AFTER) return;
        begin(machine, false);
        dragged = liftTile(machine);
      }
      dragged.style.left = `${event.clientX + 8}px`;
      dragged.style.top = `${event.clientY + 8}px`;
      const over = cardAt(event);
      for (const card of page.cardsOfBoard()) card.classList.toggle('is-over', card === over);
    };
    const end = (event) => {
      removeEventListener('pointermove', move);
      removeEventListener('pointerup', end);
      removeEventListener('pointercancel', end);
      if (!dragged) return;
      dragged.remove();
      for (const card of page.cardsOfBoard()) card.classList.remove('is-over');
      drop(event.type === 'pointerup' ? cardAt(event) : null);
    };
    addEventListener('pointermove', move, { signal });
    addEventListener('pointerup', end, { signal });
    addEventListener('pointercancel', end, { signal });
  });

  listen(document, 'page:left', () => stop());
  listen(document, 'live:frame', () => {
    if (!carried) return;
    show();
    if (carried.isAnswered) carried.timer ||= setTimeout(load, REPEAT_AFTER, carried);
  });
});
