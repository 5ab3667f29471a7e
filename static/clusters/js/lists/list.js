/* Selects rows of a list, keeps the selection in the address, and loads the details and actions of the selected objects. */
(() => {
  const root = document.body;
  let main = document.getElementById('main');
  if (!main) return;
  const grid = () => document.getElementById('grid');
  const rows = () => [...document.querySelectorAll('#rows > .row:not(.gone), .machines > .machine:not([data-vacant])')];
  const kind = () => root.dataset.kind || '';
  const params = () => new URL(window.clusterConsole.address(), location.href).searchParams;
  let selected = new Set(params().getAll('sel')),
    rangeStart = null,
    isAllSelected = false;

  /* Mark the selected rows. One row can be reached with Tab. */
  const markSelected = () => {
    for (const node of document.querySelectorAll('#topology [data-node]'))
      node.classList.toggle('chosen', node.dataset.node === main.dataset.chosen);
    let stop = null;
    for (const row of rows()) {
      const on = selected.has(row.dataset.id);
      if (row.getAttribute('aria-selected') !== String(on)) row.setAttribute('aria-selected', String(on));
      if (row === document.activeElement || (!stop && on)) stop = row;
    }
    const all = rows();
    stop = all.includes(document.activeElement) ? document.activeElement : stop || all[0];
    for (const row of all) row.tabIndex = row === stop ? 0 : -1;
  };
  const addressWith = (changes) => {
    const query = params();
    query.delete('sel');
    for (const id of selected) query.append('sel', id);
    for (const [name, value] of Object.entries(changes || {}))
      if (value) query.set(name, value);
      else query.delete(name);
    if ([...query.getAll('sel')].length > 50) query.delete('sel');
    for (const [name, value] of [...query]) if (!value) query.delete(name, value);
    return `${window.clusterConsole.address().split('?')[0]}${query.size ? `?${query}` : ''}`;
  };
  const updateAddress = (changes) => window.clusterConsole.setAddress(addressWith(changes));

  /* Return the selection as a query: ids, or the filter if all objects that match it are selected, also those not shown. */
  const selectionQuery = (name) => {
    const query = new URLSearchParams({ kind: kind() });
    if (isAllSelected) {
      query.set('all', '1');
      const others = ['kind', 'all', 'sel', 'sort', 'offset', 'limit', 'tab', 'period', 'cause'];
      for (const [part, value] of params()) if (value && !others.includes(part)) query.append(part, value);
    } else for (const id of selected) query.append(name, id);
    if (root.dataset.moment) query.set('at', root.dataset.moment);
    return query;
  };

  /* Load details and actions. Only the answer to the latest request is used, so each request loads all outdated parts. A
     failed request is repeated after the next message from the server. */
  const HIDE_AFTER = 300,
    outdatedParts = new Set();
  let latestRequest = 0,
    timer = 0,
    isLoading = false,
    mustRepeat = false,
    areActionsCurrent = true,
    pressedAction = '',
    isAwaited = false,
    hiding = 0;
  /* Details and actions of the previous selection are hidden if the new ones are late, or could not be loaded. */
  const markPrevious = (mark) => {
    clearTimeout(hiding);
    hiding = 0;
    if (mark) document.documentElement.dataset.selection = mark;
    else delete document.documentElement.dataset.selection;
  };
  const showsPrevious = () => Boolean(hiding || document.documentElement.dataset.selection);
  const fetchSelection = async (control = null) => {
    clearTimeout(timer);
    timer = 0;
    mustRepeat = false;
    isLoading = true;
    lastState = stateOfSelection();
    const request = ++latestRequest,
      query = selectionQuery('sel');
    for (const name of ['tab', 'period', 'cause']) if (params().get(name)) query.set(name, params().get(name));
    if (main.dataset.one !== undefined) query.set('alone', '1');
    if (main.dataset.list) query.set('list', main.dataset.list);
    const isWanted = () => request === latestRequest,
      isQuiet = !isAwaited;
    isAwaited = false;
    try {
      const text = await window.clusterConsole.request(`${root.dataset.select}?${query}`, {
        control,
        isQuiet,
        isWanted,
      });
      if (!isWanted()) return;
      if (text === null) {
        pressedAction = '';
        if (showsPrevious()) markPrevious('failed');
        return;
      }
      if (document.documentElement.dataset.selection === 'failed') window.clusterConsole.hideFailure();
      markPrevious('');
      const parts = new DOMParser().parseFromString(text, 'text/html'),
        requested = [...outdatedParts];
      if (!timer && !mustRepeat) outdatedParts.clear();
      if (requested.includes('actions')) areActionsCurrent = true;
      replaceParts(parts, requested);
      if (requested.includes('details'))
        window.clusterConsole.catchUp?.(parts.getElementById('selection-at').dataset.position);
      lastState = stateOfSelection();
      if (areActionsCurrent) runPressedAction();
    } finally {
      if (request === latestRequest) isLoading = false;
      if (request === latestRequest && mustRepeat) load(100, []);
    }
  };
  /* A button that is pressed while the pane still shows the actions of the previous selection works only after the pane is
     updated. Otherwise the action would change the wrong objects. */
  const runPressedAction = () => {
    const action = pressedAction && document.getElementById(pressedAction);
    pressedAction = '';
    if (action && action.getAttribute('aria-disabled') !== 'true') action.click();
  };
  document.addEventListener(
    'click',
    (event) => {
      const action = event.target.closest('#actions .action[id]');
      if (areActionsCurrent || !action) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      pressedAction = action.id;
      if (isLoading || timer) return;
      isAwaited = true; /* the last request has failed */
      fetchSelection();
    },
    true,
  );
  const replace = (part) => {
    const old = part && document.getElementById(part.id);
    if (!old) return;
    const fresh = document.importNode(part, true);
    window.clusterConsole.morph(old, fresh, {
      keepsAttribute: (name) => name === 'open',
      keepsElement: window.clusterConsole.isFilled,
    });
    const now = document.getElementById(part.id);
    window.htmx.process(now);
    return now;
  };
  /* Listeners measure the page, so all parts are replaced before the first of them runs. */
  const replaceParts = (source, ids) => {
    const replaced = ids.map((id) => replace(source.getElementById(id)));
    for (const part of replaced) if (part) window.htmx.trigger(part, 'htmx:afterSettle', {});
  };
  const load = (delay = 0, parts = ['details', 'actions']) => {
    for (const part of parts) outdatedParts.add(part);
    clearTimeout(timer);
    /* Do not replace a running request for the same selection: a slow server would never finish one. */
    timer = setTimeout(() => {
      timer = 0;
      if (isLoading) mustRepeat = true;
      else fetchSelection();
    }, delay);
  };
  const HELD_KEY_PAUSE = 100;
  let isKeyHeld = false;
  for (const name of ['keydown', 'keyup', 'pointerdown'])
    document.addEventListener(name, (event) => (isKeyHeld = Boolean(event.repeat)), true);
  const select = (ids, row, all = false) => {
    const before = String(selectionQuery('sel'));
    selected = new Set(ids);
    isAllSelected = all;
    isAwaited = true;
    if (String(selectionQuery('sel')) !== before || showsPrevious())
      hiding ||= setTimeout(markPrevious, HIDE_AFTER, 'loading');
    latestRequest += 1; /* ignore answers about the previous selection */
    isLoading = areActionsCurrent = false;
    pressedAction = '';
    markSelected();
    updateAddress();
    document.dispatchEvent(new Event('list:selected'));
    if (row) {
      for (const other of rows()) other.tabIndex = other === row ? 0 : -1;
      row.focus({ preventScroll: false });
    }
    /* A key that is held down passes many rows. Their details are not needed. */
    load(isKeyHeld ? HELD_KEY_PAUSE : 0);
  };
  const idsBetween = (from, to) => {
    const all = rows(),
      a = all.indexOf(from),
      b = all.indexOf(to);
    return all.slice(Math.min(a, b), Math.max(a, b) + 1).map((row) => row.dataset.id);
  };
  const shownOfSelection = () => rows().flatMap((row) => (selected.has(row.dataset.id) ? [row.dataset.id] : []));
  const selectByClick = (row, event) => {
    if (event.shiftKey && rangeStart?.isConnected) select(idsBetween(rangeStart, row), row);
    else if (event.ctrlKey || event.metaKey) {
      const next = new Set(shownOfSelection());
      if (next.has(row.dataset.id)) next.delete(row.dataset.id);
      else next.add(row.dataset.id);
      rangeStart = row;
      select(next, row);
    } else {
      rangeStart = row;
      select([row.dataset.id], row);
    }
  };

  /* Rows that the filter is about to hide are not selected: the selection waits for the filtered list */
  let selectsAllLater = false;
  const filterField = () => document.querySelector('[data-filter][name="q"]');
  const isFiltering = () => (filterField()?.value ?? '').trim() !== (params().get('q') ?? '').trim();
  document.addEventListener('input', (event) => {
    if (event.target === filterField()) selectsAllLater = false;
  });

  const selectAll = (row) => {
    if (isFiltering()) {
      selectsAllLater = true;
      return;
    }
    const all = rows();
    if (all.length)
      select(
        all.map((each) => each.dataset.id),
        row || all[0],
        all.length < Number(grid()?.getAttribute('aria-rowcount')),
      );
  };

  /* Mouse */
  document.addEventListener('click', (event) => {
    if (event.target.closest('[data-select-all]')) selectAll();
    if (event.target.closest('[data-unselect]'))
      select(
        [],
        rows().find((row) => selected.has(row.dataset.id)),
      );
  });
  document.addEventListener('click', (event) => {
    const row = event.target.closest('#rows > .row');
    if (!row || event.target.closest('a, button')) return;
    selectByClick(row, event);
    if (matchMedia('(max-width: 720px)').matches && !event.ctrlKey) open(row);
  });
  document.addEventListener('mousedown', (event) => {
    if (event.shiftKey && event.target.closest('#rows > .row')) event.preventDefault();
  });
  document.addEventListener('dblclick', (event) => {
    const row = event.target.closest('#rows > .row');
    if (row) open(row);
  });
  const open = (row) => {
    if (row.dataset.href && ['role', 'node'].includes(row.dataset.kind)) window.clusterConsole.visit(row.dataset.href);
  };

  /* Open the page of the selected object. Use its row, because its details may not be loaded yet. */
  const openProperties = () => {
    const row = rows().find((each) => selected.has(each.dataset.id));
    if (row) open(row);
    else document.querySelector('#details h2 a')?.click();
  };

  /* Keys */
  let typed = '',
    typedAt = 0;
  const hasLetterKeys = () => {
    try {
      return localStorage.letters !== 'off';
    } catch {
      return true;
    }
  };
  document.addEventListener('keydown', (event) => {
    const row = event.target.closest && event.target.closest('#rows > .row');
    if (event.altKey || event.metaKey) return;
    if (grid() && event.ctrlKey && event.key.toLowerCase() === 'a' && !event.target.closest?.('input, dialog')) {
      event.preventDefault();
      selectAll(row);
    }
    if (!row) return;
    const all = rows(),
      at = all.indexOf(row);
    const page = Math.max(1, Math.floor(grid().parentElement.clientHeight / row.offsetHeight) - 1);
    const steps = { ArrowDown: 1, ArrowUp: -1, PageDown: page, PageUp: -page, Home: -at, End: all.length - 1 - at };
    if (event.key in steps) {
      const to = all[Math.max(0, Math.min(all.length - 1, at + steps[event.key]))];
      event.preventDefault();
      if (event.ctrlKey) {
        row.tabIndex = -1;
        to.tabIndex = 0;
        to.focus();
        return;
      }
      if (event.shiftKey) {
        rangeStart = rangeStart?.isConnected ? rangeStart : row;
        select(idsBetween(rangeStart, to), to);
      } else {
        rangeStart = to;
        select([to.dataset.id], to);
      }
    } else if (event.key === ' ') {
      event.preventDefault();
      selectByClick(row, { ctrlKey: true });
    } else if (event.key === 'Enter') {
      event.preventDefault();
      open(row);
    } else if (event.key.length === 1 && !event.ctrlKey && !'/? '.includes(event.key)) {
      const fresh = performance.now() - typedAt > 900;
      if (
        fresh &&
        hasLetterKeys() &&
        document.querySelector(`#actions [data-letter="${event.key.toUpperCase()}"]:not([aria-disabled])`)
      )
        return;
      if (fresh && hasLetterKeys() && event.key.toLowerCase() === 'h') return;
      typed = fresh ? event.key : typed + event.key;
      typedAt = performance.now();
      const found = [...all.slice(at + (typed.length > 1 ? 0 : 1)), ...all].find((each) =>
        each.dataset.name.toLowerCase().startsWith(typed.toLowerCase()),
      );
      if (found) {
        rangeStart = found;
        select([found.dataset.id], found);
      }
    }
  });

  /* Tabs, periods and causes of the details */
  document.addEventListener('click', (event) => {
    const tab = event.target.closest('[role="tab"][data-tab]');
    const period = event.target.closest('[data-period]');
    const cause = event.target.closest('button[data-cause]');
    if (!tab && !period && !cause) return;
    event.preventDefault();
    const changes = tab
      ? { tab: tab.dataset.tab }
      : period
        ? { period: period.dataset.period }
        : { cause: cause.dataset.cause };
    if (main.dataset.one !== undefined)
      window.clusterConsole.visit(addressWith(changes), { control: tab ?? period ?? cause, isNew: false });
    else {
      updateAddress(changes);
      outdatedParts.add('details');
      isAwaited = true;
      fetchSelection(tab ?? period ?? cause);
    }
  });
  document.addEventListener('keydown', (event) => {
    const tab = event.target.closest && event.target.closest('[role="tab"]');
    if (!tab || !['ArrowRight', 'ArrowLeft', 'Home', 'End'].includes(event.key)) return;
    const tabs = [...tab.parentElement.children],
      at = tabs.indexOf(tab);
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: tabs.length - 1 }[event.key];
    event.preventDefault();
    tabs[(to + tabs.length) % tabs.length].focus();
  });

  /* On the page of one object, this object is always selected. */
  if (main.dataset.one !== undefined) selected = new Set([main.dataset.one]);

  const isFaultPage = kind() === 'break',
    stateOfSelection = () =>
      window.clusterConsole.stateOfSelection(rows().filter((row) => selected.has(row.dataset.id)));
  let lastState = stateOfSelection();
  const checkSelection = () => {
    markSelected();
    const fresh = stateOfSelection();
    if (fresh === lastState) {
      if (outdatedParts.size && !timer && !isLoading) load(1e3, []);
      return;
    }
    lastState = fresh;
    if (isFaultPage) refreshFaults();
    /* Do not postpone a planned request: in a busy cluster, each frame would postpone it again. */
    else if (timer) outdatedParts.add('actions');
    /* Frames update the details of objects in the address. If the selection is too long for the address, request them. */
    else if (selected.size) load(400, selected.size > 1 && !params().has('sel') ? ['details', 'actions'] : ['actions']);
  };
  let latestFaultRequest = 0;
  const target = () => document.getElementById('target')?.value;
  const refreshFaults = async () => {
    const request = ++latestFaultRequest,
      address = new URL(location.href),
      requestedTarget = target();
    if (requestedTarget) address.searchParams.set('target', requestedTarget);
    const options = { headers: { 'X-Requested-With': 'live' }, signal: AbortSignal.timeout(15e3) };
    const answer = await fetch(address, options).catch(() => null);
    const text = answer?.ok ? await answer.text().catch(() => '') : '';
    if (!text || request !== latestFaultRequest) return;
    if (target() !== requestedTarget) {
      refreshFaults();
      return;
    } /* otherwise, the next click would simulate a failure of the previous target */
    const fresh = new DOMParser().parseFromString(text, 'text/html');
    replaceParts(fresh, ['faults', 'forecast']);
    checkSelection(); /* a frame may have arrived before this answer */
  };
  /* After a filter, only rows that are still shown stay selected, so that no action reaches a hidden one. */
  document.addEventListener('htmx:afterSwap', (event) => {
    if (event.detail.target?.id !== 'list-body') return;
    const query = params();
    window.clusterConsole.setAddress(event.detail.pathInfo.finalRequestPath);
    updateAddress(Object.fromEntries(['tab', 'period', 'cause'].map((name) => [name, query.get(name)])));
    if (selectsAllLater) {
      selectsAllLater = false;
      selectAll();
    } else if (isAllSelected || shownOfSelection().length < selected.size) select(shownOfSelection());
  });
  document.addEventListener('live:frame', checkSelection);
  document.addEventListener('live:reloaded', () => {
    if (selected.size > 1) load();
  }); /* the address may not contain all of them */
  document.addEventListener('htmx:afterSettle', markSelected);
  const showSelection = () => {
    markSelected();
    document
      .querySelector('[role="tab"][aria-selected="true"]')
      ?.scrollIntoView({ block: 'nearest', inline: 'center' });
    const row = document.querySelector('#rows > .row[aria-selected="true"]');
    if (row && innerWidth > 720) row.scrollIntoView({ block: 'nearest' });
    if (selected.size > 1) load();
  };
  showSelection();
  /* Another order keeps the selection, also one that does not fit into the address. */
  let beforeSorting = null;
  document.addEventListener('click', (event) => {
    const link = event.target.closest('#list :is(.header-row, #resort) a[href]');
    beforeSorting = link && !isFiltering() ? { href: link.href, selected, isAllSelected } : null;
  });
  document.addEventListener('page:left', (event) => {
    const isInAddress = main.dataset.one !== undefined || params().getAll('sel').length === selected.size;
    if (outdatedParts.size || isAllSelected || !isInAddress || isFiltering()) event.preventDefault();
    latestRequest += 1;
    clearTimeout(timer);
    timer = 0;
    outdatedParts.clear();
    markPrevious('');
    rangeStart = null;
    pressedAction = '';
    isAllSelected = isLoading = isAwaited = mustRepeat = selectsAllLater = false;
    areActionsCurrent = true;
  });
  document.addEventListener('page:shown', () => {
    main = document.getElementById('main');
    selected = new Set(main.dataset.one === undefined ? params().getAll('sel') : [main.dataset.one]);
    const kept = beforeSorting?.href === location.href ? beforeSorting : null;
    beforeSorting = null;
    if (kept && (kept.isAllSelected || kept.selected.size !== selected.size))
      select(kept.isAllSelected ? rows().map((row) => row.dataset.id) : kept.selected, null, kept.isAllSelected);
    lastState = stateOfSelection();
    showSelection();
  });
  window.clusterConsole = Object.assign(window.clusterConsole || {}, {
    selected: () => [...selected],
    selectionQuery,
    select,
    kind,
    hasLetterKeys,
    openProperties,
  });
})();
