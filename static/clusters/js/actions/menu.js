/* The context menu, its submenus, and dialogs. The menu has the same lines as the actions pane, whose submenus it shows, too. */
(() => {
  const menu = document.getElementById('menu'),
    boxes = [menu, document.getElementById('submenu')],
    dialog = document.getElementById('dialog');
  const page = () => window.clusterConsole || {};
  let opener = null,
    closedOpener = null,
    latestMenuRequest = 0;

  /* Menu */
  const openMenu = async (x, y, source, byKeyboard = true, address = source.dataset.acts) => {
    if (!address && (!page().selectionQuery || !document.body.dataset.menu)) return;
    const number = ++latestMenuRequest;
    const url = address || `${document.body.dataset.menu}?${page().selectionQuery('key')}`;
    /* Since the request, the user has opened another menu, clicked elsewhere, pressed Escape or selected another row. */
    const isWanted = () =>
      number === latestMenuRequest && (!source.matches('.row') || page().selected().includes(source.dataset.id));
    const text = await page().request(url, { control: source.matches('[data-acts]') ? source : null, isWanted });
    if (text === null) return;
    closeSubmenus(menu);
    fill(menu, text, url);
    opener = source;
    source.classList.add('menu-open');
    if (source.matches('[aria-expanded][data-acts]')) source.setAttribute('aria-expanded', 'true');
    const pane = source.closest('#actions')?.getBoundingClientRect();
    moveTo(menu, pane ? pane.left - menu.offsetWidth - 4 : x, pane ? source.getBoundingClientRect().top - 6 : y);
    (byKeyboard ? items(menu)[0] : menu)?.focus();
  };
  const fill = (box, text, url) => {
    box.dataset.url = url;
    box.innerHTML = '';
    box.append(...document.importNode(new DOMParser().parseFromString(text, 'text/html').body, true).childNodes);
    box.hidden = false;
    box.scrollTop = 0;
    window.htmx.process(box);
  };
  const moveTo = (box, x, y) => {
    const wide = innerWidth > 720; /* on narrow screens, the menu is at the bottom */
    box.style.left = wide ? `${Math.max(4, Math.min(x, innerWidth - box.offsetWidth - 8))}px` : '';
    box.style.top = wide ? `${Math.max(4, Math.min(y, innerHeight - box.offsetHeight - 8))}px` : '';
  };
  const items = (box) => [...box.querySelectorAll('[role="menuitem"]')].filter((item) => item.offsetParent !== null);
  const closeMenu = (returnFocus = true) => {
    if (menu.hidden) return;
    closeSubmenus(menu);
    menu.hidden = true;
    opener?.classList.remove('menu-open');
    if (opener?.matches('[aria-expanded][data-acts]')) opener.setAttribute('aria-expanded', 'false');
    if (returnFocus) opener?.focus();
  };

  /* Further actions, or the target nodes of a move. They are loaded when the submenu is opened, so that they are up to date. */
  const openItems = new Map(); /* for each menu the item whose submenu is open */
  let latestSubmenuRequest = 0,
    pointerTimer = 0,
    itemUnderPointer = null;
  const below = (box) => boxes[boxes.indexOf(box) + 1],
    above = (box) => boxes[boxes.indexOf(box) - 1];
  const openSubmenu = async (item, byKeyboard) => {
    const parent = item.closest('.menu'),
      submenu = below(parent);
    if (item === openItems.get(parent) && !submenu.hidden) {
      if (byKeyboard) items(submenu)[0]?.focus();
      return;
    }
    closeSubmenus(parent);
    const number = ++latestSubmenuRequest;
    openItems.set(parent, item);
    item.setAttribute('aria-expanded', 'true');
    const isWanted = () => number === latestSubmenuRequest;
    const text = await page().request(item.dataset.sub, { control: item, isWanted });
    if (!isWanted()) return;
    if (text === null) {
      closeSubmenus(parent);
      return;
    }
    fill(submenu, text, item.dataset.sub);
    submenu.setAttribute('aria-label', submenu.querySelector('.menu-header')?.textContent.trim() || '');
    const box = item.getBoundingClientRect(),
      beside = box.right + submenu.offsetWidth < innerWidth - 8;
    moveTo(submenu, beside ? box.right + 2 : box.left - submenu.offsetWidth - 2, box.top - 6);
    if (byKeyboard) items(submenu)[0]?.focus();
    else if (innerWidth <= 720) submenu.focus();
  };
  const closeSubmenus = (parent, returnFocus = false) => {
    const item = openItems.get(parent);
    clearTimeout(pointerTimer);
    latestSubmenuRequest += 1;
    for (const box of boxes.slice(boxes.indexOf(parent), -1)) {
      openItems.get(box)?.setAttribute('aria-expanded', 'false');
      openItems.delete(box);
      below(box).hidden = true;
    }
    if (returnFocus) item?.focus();
  };
  /* Resting the pointer on an item opens its submenu. The delay lets the pointer cross other items on the way to the submenu.
     A menu that opens under a resting pointer opens no submenu. */
  const handlePointer = (event) => {
    const box = event.currentTarget,
      item = event.target.closest('[role="menuitem"]');
    if (
      event.pointerType !== 'mouse' ||
      innerWidth <= 720 ||
      !(event.movementX || event.movementY) ||
      item === itemUnderPointer
    )
      return;
    itemUnderPointer = item;
    clearTimeout(pointerTimer);
    if (!item || item === openItems.get(box)) return;
    pointerTimer = setTimeout(() => {
      const isFocusBelow = boxes.indexOf(document.activeElement.closest('.menu')) > boxes.indexOf(box);
      if (item.dataset.sub) openSubmenu(item, false);
      else if (!isFocusBelow) closeSubmenus(box);
    }, 300);
  };
  for (const box of boxes) box.addEventListener('pointermove', handlePointer);
  /* The menu of a line of the tree has the address of its page, with "menu" in it. */
  const openTreeMenu = (item, event) => {
    const link = item.querySelector('a.tree-item'),
      path = link.pathname.match(/^(.*\/clusters\/[^/]+\/)(?:(role|node|disk|network)s\/([^/]*))?$/);
    if (!path) return;
    event.preventDefault();
    const [, cluster, kind = 'cluster', key = 'self'] = path,
      address = `${cluster}menu/${key ? `${kind}/${key}` : `?kind=${kind}`}`,
      box = link.getBoundingClientRect(),
      byKeyboard = !event.clientX && !event.clientY,
      [x, y] = byKeyboard ? [box.left + 40, box.bottom] : [event.clientX, event.clientY];
    openMenu(x, y, item, byKeyboard, address);
  };
  document.addEventListener('contextmenu', (event) => {
    const line = event.target.closest('.tree-box [role="treeitem"]');
    if (line) {
      openTreeMenu(line, event);
      return;
    }
    const row = event.target.closest('#rows > .row'),
      button = event.target.closest('tr')?.querySelector('[data-acts]');
    if (button) {
      event.preventDefault();
      openMenu(event.clientX, event.clientY, button, false);
    }
    if (!row) return;
    event.preventDefault();
    if (!page().selected().includes(row.dataset.id)) page().select([row.dataset.id], row);
    const box = row.getBoundingClientRect();
    const byKeyboard = event.clientX === 0 && event.clientY === 0;
    openMenu(byKeyboard ? box.left + 40 : event.clientX, byKeyboard ? box.bottom : event.clientY, row, byKeyboard);
  });
  document.addEventListener('keydown', (event) => {
    if (!event.target.closest || !((event.shiftKey && event.key === 'F10') || event.key === 'ContextMenu')) return;
    const row = event.target.closest('#rows > .row'),
      line = event.target.closest('.tree-box [role="treeitem"]');
    if (line) openTreeMenu(line, event);
    if (row) {
      event.preventDefault();
      if (!page().selected().includes(row.dataset.id)) page().select([row.dataset.id], row);
      const box = row.getBoundingClientRect();
      openMenu(box.left + 40, box.bottom, row);
    }
  });
  document.addEventListener('click', (event) => {
    const button = event.target.closest('[data-acts]');
    /* A second click closes the menu: its first event has done that already. */
    if (button && button !== closedOpener) {
      const box = button.getBoundingClientRect();
      openMenu(box.left, box.bottom + 4, button, event.detail === 0);
    }
    closedOpener = null;
  });
  /* In the actions pane, arrow keys go from line to line, and Right opens a submenu. */
  document.addEventListener('keydown', (event) => {
    const line = event.target.closest?.('#actions .action');
    if (!line) return;
    const lines = [...document.querySelectorAll('#actions .action')].filter((each) => each.checkVisibility()),
      to = { ArrowDown: lines.indexOf(line) + 1, ArrowUp: lines.indexOf(line) - 1 }[event.key];
    if (event.key === 'ArrowRight' && line.matches('[data-acts]')) line.click();
    else if (to !== undefined) lines.at(to % lines.length).focus();
    else return;
    event.preventDefault();
  });
  let touchTimer = 0;
  document.addEventListener(
    'touchstart',
    (event) => {
      const row = event.target.closest('#rows > .row');
      const { clientX, clientY } = event.changedTouches[0];
      if (row)
        touchTimer = setTimeout(() => {
          page().select([row.dataset.id], row);
          openMenu(clientX + 12, clientY, row, false); /* beside the finger, so that lifting it chooses nothing */
        }, 550);
    },
    { passive: true },
  );
  for (const name of ['touchend', 'touchmove', 'touchcancel'])
    document.addEventListener(name, () => clearTimeout(touchTimer), { passive: true });
  let typed = '',
    typedAt = 0;
  const handleKey = (event) => {
    const box = event.currentTarget,
      all = items(box),
      at = all.indexOf(document.activeElement),
      on = document.activeElement;
    const to = { ArrowDown: at + 1, ArrowUp: Math.max(at, 0) - 1 + all.length, Home: 0, End: all.length - 1 }[
      event.key
    ];
    if (to !== undefined) {
      event.preventDefault();
      all[to % all.length]?.focus();
    } else if (box !== menu && (event.key === 'Escape' || event.key === 'ArrowLeft')) {
      event.preventDefault();
      event.stopPropagation();
      closeSubmenus(above(event.currentTarget), true);
    } else if (event.key === 'Escape' || event.key === 'Tab') {
      event.preventDefault();
      event.stopPropagation();
      closeMenu();
    } else if (event.key === 'ArrowLeft' && opener?.closest('#actions')) closeMenu();
    else if (event.key === 'ArrowRight' && on.matches('[data-sub]')) {
      event.preventDefault();
      openSubmenu(on, true);
    } else if (event.key.length === 1 && event.key !== ' ') {
      typed = performance.now() - typedAt > 900 ? event.key : typed + event.key;
      typedAt = performance.now();
      [...all.slice(at + 1), ...all]
        .find((item) => item.textContent.trim().toLowerCase().startsWith(typed.toLowerCase()))
        ?.focus();
    }
  };
  for (const box of boxes) box.addEventListener('keydown', handleKey);
  const handleClick = (event) => {
    const opens = event.target.closest('[data-sub]');
    if (opens) {
      openSubmenu(opens, event.detail === 0);
      return;
    }
    if (event.target.closest('[data-back]')) {
      closeSubmenus(above(event.currentTarget), true);
      return;
    }
    const item = event.target.closest('[role="menuitem"]');
    /* Return the focus first: a dialog returns it to the element that had it before, which must be visible. */
    if (item && item.getAttribute('aria-disabled') !== 'true' && !item.matches('[data-busy]')) setTimeout(closeMenu, 0);
  };
  for (const box of boxes) box.addEventListener('click', handleClick);
  for (const box of boxes)
    for (const name of ['htmx:beforeOnLoad', 'htmx:sendError', 'htmx:timeout'])
      box.addEventListener(name, () => closeMenu());
  document.addEventListener(
    'keydown',
    (event) => {
      if (event.key !== 'Escape') return;
      latestMenuRequest += 1;
      if (!dialog.open) latestDialogRequest?.abort();
    },
    true,
  );
  document.addEventListener(
    'pointerdown',
    (event) => {
      if (!event.target.closest('[data-busy]')) latestMenuRequest += 1;
    },
    true,
  );
  document.addEventListener('pointerdown', (event) => {
    closedOpener = null;
    if (menu.hidden || event.target.closest('.menu')) return;
    closedOpener = opener?.matches('[data-acts]') ? opener : null;
    closeMenu(false);
  });
  document.addEventListener(
    'click',
    (event) => {
      const disabled = event.target.closest('[aria-disabled="true"]');
      if (disabled) {
        event.preventDefault();
        event.stopPropagation();
      }
    },
    true,
  );

  /* Dialogs are fragments from the server, shown in one <dialog>. The button of a dangerous action is enabled after a delay,
     when the name has been typed. */
  const enableWhenTyped = () => {
    const button = dialog.querySelector('[data-delay]');
    if (!button) return;
    const field = dialog.querySelector('[name="typed"]'),
      opened = Date.now(),
      wait = Number(button.dataset.delay) * 1000;
    const isTyped = () => !button.dataset.typed || field.value.trim() === button.dataset.typed;
    const check = () => {
      button.disabled = !isTyped() || Date.now() - opened < wait;
    };
    field?.addEventListener('input', check);
    const timer = setInterval(() => {
      if (!button.isConnected) clearInterval(timer);
      else check();
    }, 250);
  };
  dialog.addEventListener('htmx:oobAfterSwap', ({ target }) => {
    if (target.id === 'dialog-button') enableWhenTyped();
  });
  /* Only the dialog that was requested last is opened. An open dialog is replaced only by answers to its own requests, so that
     users confirm only what they have read. Other answers, such as errors, are shown when it is closed. */
  let latestDialogRequest = null,
    sending = null,
    isOpenedFromTray = false;
  const ownRequests = new Set(),
    titles = new WeakMap();
  document.addEventListener('htmx:beforeRequest', (event) => {
    const { target, requestConfig, xhr } = event.detail;
    if (target !== dialog) return;
    if (requestConfig.verb === 'get') latestDialogRequest = xhr;
    if (!dialog.contains(requestConfig.elt)) return;
    if (requestConfig.verb !== 'get') sending = xhr;
    ownRequests.add(xhr);
    titles.set(xhr, dialog.querySelector('#dialog-title')?.textContent ?? '');
  });
  document.addEventListener('htmx:beforeSwap', (event) => {
    const { target, requestConfig, xhr, serverResponse } = event.detail;
    if (target !== dialog) return;
    /* A dialog that was closed stays closed, and one that was sent waits for that answer. */
    const isOwn = dialog.open && ownRequests.delete(xhr),
      isAbandoned = titles.has(xhr) && !isOwn,
      isSending = isOwn && sending && sending.readyState !== XMLHttpRequest.DONE;
    const isOutdated = isAbandoned || (requestConfig.verb === 'get' && (xhr !== latestDialogRequest || isSending));
    const isInUse = dialog.open && !isOwn;
    if (isAbandoned && requestConfig.verb !== 'get' && xhr.status !== 204) page().showLateRefusal(titles.get(xhr));
    if (isOutdated || isInUse) event.detail.shouldSwap = false;
    if (isInUse && !isOutdated && xhr.status !== 204)
      dialog.addEventListener(
        'close',
        () => window.htmx.swap(dialog, serverResponse, { swapStyle: 'innerHTML' }, { eventInfo: { target: dialog } }),
        { once: true },
      );
  });
  /* Empty a closed dialog. Otherwise, its forecast would be updated every few seconds. */
  dialog.addEventListener('close', () => {
    if (dialog.open) return;
    dialog.replaceChildren();
    ownRequests.clear();
    sending = null;
  });
  document.addEventListener('htmx:afterSwap', (event) => {
    if (event.detail.target !== dialog) return;
    if (!dialog.open) {
      isOpenedFromTray = Boolean(document.activeElement?.closest('#tray'));
      dialog.showModal();
    }
    window.clusterConsole.writeTimes(dialog);
    enableWhenTyped();
    dialog.querySelector('[autofocus]')?.focus();
    dialog.scrollTop = 0; /* start at the title, also if the whole dialog scrolls */
  });
  /* Selecting text and releasing the button beside the dialog also counts as a click on its backdrop. */
  let pressed = null;
  document.addEventListener('pointerdown', (event) => {
    pressed = event.target;
  });
  const isBackdropClick = ({ target }) => target.matches('dialog') && target === pressed;
  document.addEventListener('click', (event) => {
    if (event.target.closest('[data-close]')) event.target.closest('dialog')?.close();
    if (isBackdropClick(event)) event.target.close();
    if (event.target.closest('[data-keys]')) {
      document.getElementById('person')?.hidePopover?.();
      document.getElementById('keys').showModal();
    }
    const ops = event.target.closest('[data-ops]');
    if (ops) {
      ops.closest('.tray').dataset.filter = ops.dataset.ops;
      for (const other of ops.parentElement.children) other.setAttribute('aria-pressed', String(other === ops));
    }
    const letters = event.target.closest('[data-letters]');
    if (letters) {
      try {
        localStorage.letters = letters.checked ? 'on' : 'off';
      } catch {
        /* this page only */
      }
    }
  });
  try {
    const box = document.querySelector('[data-letters]');
    if (box) box.checked = localStorage.letters !== 'off';
  } catch {
    /* default */
  }
  /* The buttons of operations disappear when they are used. A closed pane shows only its header. */
  const focusOperations = () =>
    [...document.querySelectorAll('#operations, #tray-head > :is(a, [data-tray])')]
      .findLast((each) => each.checkVisibility())
      ?.focus({ preventScroll: true });
  document.addEventListener('htmx:afterRequest', (event) => {
    const { xhr, elt } = event.detail;
    if (!xhr || xhr.status !== 204 || event.detail.requestConfig.verb === 'get') return; /* a poll without news */
    if (dialog.contains(elt)) dialog.close(); /* not after requests from elsewhere */
    if (elt.closest('#tray') || (dialog.contains(elt) && isOpenedFromTray)) focusOperations();
    /* A page's form that was refused comes back as a dialog, with the same token. */
    const page = document.querySelector('form[data-then]');
    const token = elt.elements?.token?.value;
    const then = elt.dataset.then || (token && token === page?.elements.token?.value && page.dataset.then);
    if (then) window.clusterConsole.visit(then);
  });
  window.clusterConsole = Object.assign(window.clusterConsole || {}, { openMenu, isBackdropClick, focusOperations });
  document.addEventListener('page:left', () => {
    closeMenu(false);
    for (const box of boxes) box.replaceChildren();
    opener = closedOpener = itemUnderPointer = pressed = null;
  });
  document.addEventListener('asked', (event) => {
    const said = document.getElementById('announcements');
    if (said) said.textContent = event.detail.text;
  });
})();
