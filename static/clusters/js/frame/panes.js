/* The panes of a page: their sizes, moving between them with F6, the tree, and the pane of recent operations. */
(() => {
  const root = document.documentElement;
  const store = (name, value) => {
    try {
      localStorage.setItem(name, value);
    } catch {
      /* storage is blocked: the setting is valid for this page only */
    }
  };
  const stored = (name) => {
    try {
      return localStorage.getItem(name);
    } catch {
      return null;
    }
  };

  /* Splitters */
  const sides = {
    'tree-w': { from: (event) => event.clientX, min: 160, max: 480, grow: 'ArrowRight', shrink: 'ArrowLeft' },
    'det-h': {
      from: (event, box) => box.bottom - event.clientY,
      min: 90,
      max: 520,
      grow: 'ArrowUp',
      shrink: 'ArrowDown',
    },
    'tray-h': {
      from: (event, box) => box.bottom - event.clientY - 42,
      min: 36,
      max: 420,
      grow: 'ArrowUp',
      shrink: 'ArrowDown',
    },
  };
  const setSize = (name, value) => {
    const side = sides[name],
      pixels = `${Math.round(Math.min(side.max, Math.max(side.min, value)))}px`;
    root.style.setProperty(`--${name}`, pixels);
    store(name, pixels);
    for (const split of document.querySelectorAll(`[data-split="${name}"]`))
      split.setAttribute('aria-valuenow', parseInt(pixels, 10));
  };
  document.addEventListener('pointerdown', (event) => {
    const split = event.target.closest('[data-split]');
    if (!split) return;
    event.preventDefault();
    const name = split.dataset.split,
      box = split.parentElement.getBoundingClientRect();
    split.dataset.drag = '';
    split.setPointerCapture(event.pointerId);
    const move = (to) => setSize(name, sides[name].from(to, box));
    const end = () => {
      delete split.dataset.drag;
      split.removeEventListener('pointermove', move);
    };
    split.addEventListener('pointermove', move);
    split.addEventListener('pointerup', end, { once: true });
    split.addEventListener('pointercancel', end, { once: true });
  });
  document.addEventListener('keydown', (event) => {
    const split = event.target.closest && event.target.closest('[data-split]');
    if (!split) return;
    const side = sides[split.dataset.split],
      step = event.key === side.grow ? 16 : event.key === side.shrink ? -16 : 0;
    if (!step) return;
    event.preventDefault();
    const pixels =
      split.dataset.split === 'tree-w'
        ? split.parentElement.offsetWidth
        : split.dataset.split === 'det-h'
          ? split.parentElement.offsetHeight
          : document.querySelector('.operations').offsetHeight;
    setSize(split.dataset.split, pixels + step);
  });

  /* F6 */
  const findVisible = (selector) =>
    [...document.querySelectorAll(selector)].find((element) => element.offsetParent !== null);
  /* For each pane the elements that can get the focus: the first visible one gets it */
  const PANES = [
    ['.tree-box [tabindex="0"]'],
    [
      '#list :is([role="row"], .machine)[tabindex="0"]',
      '.scrolling-main [role="tab"][aria-selected="true"]',
      '#main a:not(.page-actions a)',
    ],
    ['#details [role="tab"][aria-selected="true"]'],
    ['#actions .action', '.page-actions .btn'],
    ['#tray button'],
    ['#time-seek'],
  ];
  const panes = () => PANES.map((selectors) => selectors.map(findVisible).find(Boolean)).filter(Boolean);
  document.addEventListener('keydown', (event) => {
    if (event.key !== 'F6') return;
    event.preventDefault();
    const all = panes();
    const current = all.findLastIndex((element) =>
      (element.closest('.tree, .list, .details, .actions, .page-actions, .tray, .timebar, #main') || element).contains(
        document.activeElement,
      ),
    );
    all[(current + (event.shiftKey ? all.length - 1 : 1)) % all.length]?.focus();
  });

  /* The tree: one tab stop, arrow keys, and typing the first letters. One cluster is open at a time. */
  const items = () =>
    [...document.querySelectorAll('.tree-box [role="treeitem"]')].filter(
      (item) => item.firstElementChild.offsetParent !== null,
    );
  const clusters = () => [...document.querySelectorAll('.tree-box [data-branch]')];
  const loadedBranches = () =>
    clusters()
      .filter((item) => item.querySelector('[role="group"]'))
      .map((item) => item.dataset.number)
      .join('.');
  /* Pages outside clusters come with this cluster open. A copy is open only on its own pages. */
  const rememberOpen = (item, open = true) => {
    if (item && !item.closest('.tree-copies'))
      document.cookie = `opened=${open ? item.id : ''}; path=/; max-age=31536000; samesite=lax`;
  };
  /* Load the lines below a cluster. Return whether they are on the page. */
  const loadingBranches = new Set();
  const loadBranch = async (item) => {
    if (loadingBranches.has(item)) return false;
    loadingBranches.add(item);
    const text = await window.clusterConsole.request(item.dataset.branch);
    loadingBranches.delete(item);
    const parts = new DOMParser().parseFromString(text ?? '', 'text/html'),
      branch = parts.querySelector('[data-branch] > [role="group"]');
    if (!branch) return false;
    if (!item.querySelector('[role="group"]')) item.append(branch);
    window.clusterConsole.catchUp?.(parts.getElementById('branch-at').dataset.position);
    return true;
  };
  const setExpanded = async (item, open) => {
    if (!item.hasAttribute('aria-expanded')) return;
    if (open && !item.querySelector('[role="group"]') && !(await loadBranch(item))) return;
    item.setAttribute('aria-expanded', String(open));
    if (!item.dataset.branch) return;
    for (const other of clusters()) if (open && other !== item) other.setAttribute('aria-expanded', 'false');
    rememberOpen(item, open);
  };
  /* Mark the link of the open node, or else of the entry that the server names. Return its item. */
  const markCurrent = () => {
    const nodes = [...document.querySelectorAll('.tree-box a.level-3')],
      entry = document.getElementById(document.getElementById('tree')?.dataset.line);
    /* Only the path counts, because links of an earlier moment have a query. */
    const link = nodes.find((node) => node.pathname === location.pathname) ?? entry?.querySelector('a.tree-item');
    for (const other of document.querySelectorAll('.tree-box [aria-current]'))
      if (other !== link) other.removeAttribute('aria-current');
    link?.setAttribute('aria-current', 'page');
    return link?.closest('[role="treeitem"]');
  };
  const restore = () => {
    const current = markCurrent();
    /* Updates leave this attribute alone, but add and remove the lines below Nodes. */
    for (const item of document.querySelectorAll('.tree-box [role="treeitem"]'))
      if (item.querySelector('[role="group"]')) item.ariaExpanded ??= 'true';
      else item.ariaExpanded = item.dataset.branch ? 'false' : null;
    const focused = document.activeElement.closest('.tree-box [role="treeitem"]'),
      closed = current?.parentElement.closest('[aria-expanded="false"]');
    setTabStop(focused || closed || current || document.querySelector('.tree-box [role="treeitem"]'));
  };
  const setTabStop = (item) => {
    for (const other of document.querySelectorAll('.tree-box [tabindex="0"]')) other.tabIndex = -1;
    if (item) item.tabIndex = 0;
  };
  const focusItem = (item) => {
    if (!item) return;
    setTabStop(item);
    item.focus();
  };
  /* On small screens the tree is opened by a button: only then it has items that can take the focus */
  const tree = document.getElementById('tree'),
    opener = document.querySelector('[data-open-tree]');
  const showTree = (open) => {
    if (!tree || !opener || open === tree.hasAttribute('data-open')) return;
    tree.toggleAttribute('data-open', open);
    opener.setAttribute('aria-expanded', String(open));
    if (open) {
      restore();
      tree.querySelector('[role="treeitem"][tabindex="0"]')?.focus();
    } else opener.focus();
  };
  window.clusterConsole = Object.assign(window.clusterConsole || {}, {
    loadedBranches,
    closeTree: () => showTree(false),
  });
  let typed = '',
    typedAt = 0;
  document.addEventListener('click', (event) => {
    const toggle = event.target.closest('.tree-toggle[data-twist]');
    if (!toggle) return;
    event.preventDefault();
    const item = toggle.closest('[role="treeitem"]');
    setExpanded(item, item.getAttribute('aria-expanded') !== 'true');
  });
  document.addEventListener('keydown', (event) => {
    const item = event.target.closest && event.target.closest('[role="treeitem"]');
    if (!item || event.ctrlKey || event.altKey || event.metaKey) return;
    const all = items(),
      at = all.indexOf(item),
      open = item.getAttribute('aria-expanded');
    if (event.key === 'ArrowDown') focusItem(all[at + 1]);
    else if (event.key === 'ArrowUp') focusItem(all[at - 1]);
    else if (event.key === 'Home') focusItem(all[0]);
    else if (event.key === 'End') focusItem(all[all.length - 1]);
    else if (event.key === 'ArrowRight') {
      if (open === 'false') setExpanded(item, true);
      else if (open) focusItem(all[at + 1]);
    } else if (event.key === 'ArrowLeft') {
      if (open === 'true') setExpanded(item, false);
      else focusItem(item.parentElement.closest('[role="treeitem"]'));
    } else if (event.key === 'Enter' || event.key === ' ') item.querySelector('a.tree-item')?.click();
    else if (event.key.length === 1 && event.key !== '/' && event.key !== '?') {
      typed = performance.now() - typedAt > 900 ? event.key : typed + event.key;
      typedAt = performance.now();
      const found = [...all.slice(at + (typed.length > 1 ? 0 : 1)), ...all].find((other) =>
        other.querySelector('.tree-label').textContent.toLowerCase().startsWith(typed.toLowerCase()),
      );
      if (found) focusItem(found);
    } else return;
    event.preventDefault();
  });
  document.addEventListener('click', (event) => {
    if (event.target.closest('[data-open-tree]')) showTree(!tree.hasAttribute('data-open'));
    const tray = event.target.closest('[data-tray]')?.closest('.tray');
    if (!tray) return;
    store('tray', String(tray.dataset.open !== 'true'));
    showTray(tray, tray.dataset.open !== 'true');
  });
  const showTray = (tray, open) => {
    tray.dataset.open = String(open);
    tray.querySelector('[data-tray]')?.setAttribute('aria-expanded', String(open));
  };
  const restoreAll = () => {
    restore();
    const tray = document.getElementById('tray');
    if (tray) showTray(tray, stored('tray') === 'true');
  };
  restoreAll();
  const rememberShown = () => rememberOpen(clusters().find((item) => item.ariaExpanded === 'true'));
  rememberShown();
  document.addEventListener('page:shown', () => {
    showTree(false);
    rememberShown();
  });
  document.addEventListener('htmx:afterSettle', restoreAll);
  document.addEventListener('htmx:oobAfterSwap', (event) => {
    if (event.target.closest?.('.tree, .tray')) restoreAll();
  });
})();
