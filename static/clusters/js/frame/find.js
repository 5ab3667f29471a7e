/* The search dialog: shows results while the user types. The arrow keys select one, and Enter opens its page or dialog. */
(() => {
  const box = document.getElementById('find');
  if (!box) return;
  const field = box.querySelector('input'),
    searching = document.getElementById('searching'),
    failure = document.getElementById('search-failed');
  const hits = () => [...box.querySelectorAll('.hit')];
  const select = (selected) => {
    for (const hit of hits()) hit.setAttribute('aria-selected', String(hit === selected));
    if (selected) field.setAttribute('aria-activedescendant', selected.id);
    else field.removeAttribute('aria-activedescendant');
    selected?.scrollIntoView({ block: 'nearest' });
  };
  /* Some results complete the text, so that the next results are the objects of an action. */
  const complete = (text) => {
    field.value = text;
    field.focus();
    field.dispatchEvent(new Event('input', { bubbles: true }));
  };
  /* A new tab shows the page, or the object of a result that opens a dialog. */
  const openHit = (hit, inNewTab) => {
    if (!inNewTab) hit?.click();
    else if (hit?.href) window.open(hit.href, '_blank', 'noopener');
  };
  const wantsNewTab = (event) => event.ctrlKey || event.metaKey;
  box.addEventListener(
    'click',
    (event) => {
      if (wantsNewTab(event)) event.stopPropagation(); /* the browser opens the link; htmx would open the dialog */
    },
    true,
  );
  box.addEventListener('click', (event) => {
    const hit = event.target.closest('.hit');
    if (!hit) return;
    if (hit.dataset.completes) {
      event.preventDefault();
      complete(hit.dataset.completes);
    } else if (hit.hasAttribute('hx-get')) box.close(); /* another dialog opens */
    else if (hit.hash) box.close(); /* a section of the open page loads no new one */
  });
  /* The first of the new results is selected, because Enter opens it. */
  let searched = null,
    opensFirst = null,
    timer = 0;
  box.addEventListener('htmx:afterSettle', (event) => {
    searched = event.detail.requestConfig?.parameters.q ?? searched;
    failure.hidden = true;
    select(hits()[0]);
    field.setAttribute('aria-expanded', String(hits().length > 0));
    if (opensFirst && searched === field.value) {
      openHit(hits()[0], opensFirst.inNewTab);
      opensFirst = null;
    }
  });
  /* The old results stay until the new ones are there. */
  field.addEventListener('htmx:beforeRequest', () => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      searching.hidden = false;
    }, 2000);
  });
  field.addEventListener('htmx:afterRequest', () => {
    clearTimeout(timer);
    searching.hidden = true;
  });
  /* The results of an earlier text must not pass for those of this one. */
  const showFailure = () => {
    box.querySelector('#hits').replaceChildren();
    select(null);
    field.setAttribute('aria-expanded', 'false');
    searched = opensFirst = null;
    failure.hidden = false;
  };
  for (const name of ['htmx:sendError', 'htmx:timeout']) field.addEventListener(name, showFailure);
  field.addEventListener('htmx:afterRequest', ({ detail }) => detail.xhr.status >= 400 && showFailure());
  field.addEventListener('input', () => {
    opensFirst = null;
  });
  const open = () => {
    if (!box.open) box.showModal();
    field.select();
    field.focus();
    field.dispatchEvent(new Event('opened')); /* shows what is possible now, also for an earlier text */
  };
  document.addEventListener('click', (event) => {
    if (event.target.closest('[data-find]')) open();
  });
  document.addEventListener('keydown', (event) => {
    if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'k') {
      event.preventDefault();
      open();
    }
  });
  field.addEventListener('keydown', (event) => {
    const all = hits(),
      at = all.findIndex((hit) => hit.getAttribute('aria-selected') === 'true');
    if (event.key === 'ArrowDown') select(all[(at + 1) % all.length]);
    else if (event.key === 'ArrowUp') select(all[(Math.max(at, 0) - 1 + all.length) % all.length]);
    else if (event.key === 'Enter' && !failure.hidden) open();
    // While results are older than the text in the field, wait for the new ones and open the first.
    else if (event.key === 'Enter' && field.value !== searched)
      opensFirst = field.value.trim() ? { inNewTab: wantsNewTab(event) } : null;
    else if (event.key === 'Enter' && all.length) openHit(all[Math.max(0, at)], wantsNewTab(event));
    else if (event.key === 'Escape') box.close(); /* otherwise, the first Escape would only empty the field */
    else return;
    event.preventDefault();
  });
})();
