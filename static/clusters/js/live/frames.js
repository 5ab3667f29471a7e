/* Applies frames to the page. A frame consists of fragments, which replace the elements with the same id; the last one is
   <i id="at">, the position that the page has then. Nothing that the user reads or points at moves. */
(() => {
  const REMOVED_ROW_STAYS = 10e3,
    MARK_STAYS = 3e3,
    MAX_MARKED_ROWS = 12;

  /* These belong to the browser and not to the server: selection, focus, marks, what is open, and dialogs. */
  const OWN_ATTRIBUTES = 'aria-selected tabindex aria-expanded open data-open data-filter data-changed style'.split(
    ' ',
  );
  const OWN_ELEMENTS =
    'menu submenu dialog outcome plan-form find keys person said band request-bar live printed acknowledgement'.split(
      ' ',
    );
  const PRESSED_BY_USER = '[data-ops], [data-theme-set], [data-contrast-set], [data-density-set], [data-separator-set]';
  const isOpenCommand = (old, fresh) =>
    old.matches('.command-panel') && !old.hidden && old.getAttribute('hx-post') === fresh.getAttribute('hx-post');
  const RULES = {
    keepsAttribute: (name, element) =>
      OWN_ATTRIBUTES.includes(name) ||
      (name === 'datetime' && element.matches('[data-seen-of]')) ||
      (name === 'hidden' && element.id === 'picture') ||
      (name === 'aria-pressed' && element.matches(PRESSED_BY_USER)),
    keepsElement: (old, fresh) =>
      fresh.hasAttribute('data-personal') ||
      OWN_ELEMENTS.includes(old.id) ||
      isOpenCommand(old, fresh) ||
      window.clusterConsole.isFilled?.(old, fresh),
  };

  const parse = (html) => {
    const template = document.createElement('template');
    template.innerHTML = html;
    return template.content;
  };

  /* State and owner of a row, without figures such as percentages */
  const stateOf = (row) =>
    [...row.querySelectorAll('.cell-state, .cell-node')].map((cell) => cell.textContent.replace(/\d+/g, '')).join('|');

  const isCritical = (row) => row.querySelector('.cell-state .tone-crit') !== null;

  const endedOperations = () =>
    new Set(
      [...document.querySelectorAll('#operations > li')]
        .filter((operation) => !['running', 'queued'].includes(operation.dataset.group))
        .map((operation) => operation.id),
    );

  /* After new content is on the page, htmx and the clocks must know it. */
  const settle = (element) => {
    const isRow = element.matches('.row'); /* rows have no attributes of htmx */
    if (!isRow) window.htmx?.process(element);
    window.clusterConsole.writeTimes(element);
    if (!isRow) window.htmx?.trigger(element, 'htmx:oobAfterSwap', {});
  };

  /* Update one element. Return the row if its state or owner has changed. */
  const update = (part) => {
    const old = document.getElementById(part.id);
    if (!old) return null;
    const isRow = part.matches('.row'),
      state = isRow ? stateOf(old) : '',
      wasCritical = isRow && isCritical(old),
      ended = part.matches('#tray, .operation') ? endedOperations() : null;
    /* The lines below a cluster are loaded when it is opened (panes.js). */
    if (part.dataset.branch && !old.querySelector('[role="group"]')) part.querySelector('[role="group"]')?.remove();
    const focused = document.activeElement,
      isInTray = focused?.closest('#tray');
    window.clusterConsole.keepPlaces?.(old, part);
    window.clusterConsole.holdLists?.(part);
    window.clusterConsole.morph(old, part, RULES);
    const now = document.getElementById(part.id);
    settle(now);
    /* The button of an operation can disappear before the response to its request arrives. */
    if (isInTray && !focused.getClientRects().length) window.clusterConsole.focusOperations();
    for (const id of ended ? endedOperations() : [])
      if (!ended.has(id)) window.clusterConsole.announce(document.getElementById(id).dataset.said);
    if (isRow && !wasCritical && isCritical(now))
      window.clusterConsole.announce(`${now.dataset.name}: ${now.querySelector('.cell-state .word').textContent}`);
    return isRow && stateOf(now) !== state ? now : null;
  };

  /* Add a row at the end of a list, or update it if it is there. */
  const append = (row, list) => {
    if (document.getElementById(row.id)) return update(row);
    if (!list) return null;
    list.append(row);
    settle(row);
    return row;
  };

  /* Strike out the row of a removed object. It disappears later, but not while the pointer is in the list, because the rows
     below it then move up. */
  const strikeOut = (row) => {
    if (!row || row.classList.contains('gone')) return false;
    row.classList.add('gone');
    row.setAttribute('aria-disabled', 'true');
    const remove = () => {
      if (!row.classList.contains('gone')) return;
      if (row.closest('.list')?.matches(':hover')) setTimeout(remove, 1e3);
      else row.remove();
    };
    setTimeout(remove, REMOVED_ROW_STAYS);
    return true;
  };

  /* Mark changed rows for a moment. The mark does not fade: an animation would repaint the page 60 times a second. */
  const unmarking = new WeakMap();
  const mark = (row) => {
    clearTimeout(unmarking.get(row));
    row.dataset.changed = '';
    unmarking.set(
      row,
      setTimeout(() => delete row.dataset.changed, MARK_STAYS),
    );
  };

  /* Apply a frame. Return how many rows it changed, and how many of them are too many to mark; null if the page must be
     loaded again. */
  const applyFrame = (html) => {
    window.clusterConsole.rememberLayout?.();
    const changed = [];
    let changes = 0;
    for (const part of [...parse(html).children]) {
      const { resync, gone, append: list } = part.dataset;
      if (resync !== undefined) return null;
      if (gone !== undefined) {
        changes += strikeOut(document.getElementById(gone));
        continue;
      }
      const rows = list === undefined ? [part] : [...part.children];
      changes += rows.filter((row) => row.matches('.row') && document.getElementById(row.id)).length;
      for (const row of rows)
        changed.push(list === undefined ? update(row) : append(row, document.getElementById(list)));
    }
    window.clusterConsole.updateAges();
    const rows = changed.filter(Boolean);
    if (rows.length > MAX_MARKED_ROWS) return { changes, unmarked: rows.length };
    rows.forEach(mark);
    return { changes, unmarked: 0 };
  };

  /* Apply fragments without a position. */
  const applyParts = (html) => [...parse(html).children].forEach(update);

  const editedForms = new WeakSet();
  document.addEventListener('input', ({ target }) => {
    if (target.form?.matches('[method="post"]')) editedForms.add(target.form);
  });
  const isEdited = (old, fresh) => editedForms.has(old) && old.getAttribute('action') === fresh.getAttribute('action');

  /* Change the whole page into a fresh one. A form that the user is filling in stays. */
  const replacePage = (fresh) => {
    window.clusterConsole.rememberLayout?.();
    const keepsElement = (old, other) => isEdited(old, other) || RULES.keepsElement(old, other);
    window.clusterConsole.morph(document.body, fresh.body, { ...RULES, keepsElement, inside: true });
    settle(document.body);
    window.clusterConsole.updateAges();
  };

  /* Change one element into a fresh one. What the given rules keep also stays. */
  const merge = (old, fresh, { keepsAttribute, keepsElement }) => {
    window.clusterConsole.morph(old, fresh, {
      keepsAttribute: (name, element) => RULES.keepsAttribute(name, element) || keepsAttribute(name, element),
      keepsElement: (element, other) => RULES.keepsElement(element, other) || keepsElement(element, other),
    });
    settle(old);
  };

  window.clusterConsole = Object.assign(window.clusterConsole ?? {}, {
    applyFrame,
    applyParts,
    replacePage,
    merge,
    isOwnAttribute: RULES.keepsAttribute,
  });
})();
