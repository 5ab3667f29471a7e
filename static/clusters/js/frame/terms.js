/* Explains terms such as "witness" at the first label or heading of the page that contains them. Pointing at the label or
   moving the focus to it shows the meaning. Screen readers read it as the description of the label.

   Only attributes are added, so that nothing moves and updates of the page find the elements that they expect. All labels
   together are one tab stop; the arrow keys go to the next one. */
(() => {
  const store = document.getElementById('terms'),
    box = document.getElementById('explanation');
  if (!store || !box?.showPopover) return;
  const LABELS = 'h2, h3, thead th, dt, legend, .caption, .group-title';
  const POINTED_MS = 500;
  const WITHOUT_TERMS = '.sr-only, #headline, [translate="no"], nav, [lang="en"]:not(html)';
  const PLURAL = '(?:s|es|en|len)?';
  const escaped = (name) => name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  let terms = [];
  let current = 0; /* the label that is the tab stop */
  let timer;

  const labels = () => [...document.querySelectorAll('#main [data-term]')];
  const control = (label) => label.querySelector('a, button') || label;
  const stops = () => labels().filter((label) => control(label) === label);

  /* Return the terms that the text contains. Of "owner node", "node" is no term of its own. */
  const termsIn = (text) => {
    const found = [];
    let rest = text;
    for (const term of terms) {
      const without = rest.replace(term.pattern, ' ');
      if (without !== rest) found.push(term);
      rest = without;
    }
    return found;
  };

  const mark = (label, found) => {
    const target = control(label);
    label.dataset.term = found.map((term) => term.id).join(' ');
    target.setAttribute('aria-describedby', label.dataset.term);
  };
  const unmark = (label) => {
    control(label).removeAttribute('aria-describedby');
    label.removeAttribute('tabindex');
    delete label.dataset.term;
  };

  /* Underline the terms themselves. In browsers that cannot do this, terms.css underlines the whole label. */
  const underline = () => {
    if (!window.Highlight) return;
    const found = new Highlight();
    for (const label of labels()) {
      const texts = document.createTreeWalker(label, NodeFilter.SHOW_TEXT);
      while (texts.nextNode())
        for (const term of terms.filter(({ id }) => label.dataset.term.split(' ').includes(id)))
          for (const match of texts.currentNode.data.matchAll(term.pattern)) {
            const range = new StaticRange({
              startContainer: texts.currentNode,
              startOffset: match.index,
              endContainer: texts.currentNode,
              endOffset: match.index + match[0].length,
            });
            found.add(range);
          }
    }
    CSS.highlights.set('terms', found);
  };

  const explain = () => {
    const known = new Set();
    for (const label of document.querySelectorAll(`#main :is(${LABELS})`)) {
      const isFree = label.dataset.term || !control(label).hasAttribute('aria-describedby');
      const found =
        isFree && label.checkVisibility() && !label.closest(WITHOUT_TERMS)
          ? termsIn(label.textContent).filter((term) => !known.has(term))
          : [];
      for (const term of found) known.add(term);
      if (found.length) mark(label, found);
      else if (label.dataset.term) unmark(label);
    }
    const all = stops();
    current = Math.min(current, Math.max(0, all.length - 1));
    all.forEach((label, place) => label.setAttribute('tabindex', place === current ? 0 : -1));
    underline();
  };

  const hide = () => {
    clearTimeout(timer);
    if (box.matches(':popover-open')) box.hidePopover();
  };
  const show = (label) => {
    clearTimeout(timer);
    if (!label.dataset.term) explain(); /* an update has removed the marks since the pointer arrived */
    if (!label.dataset.term) return;
    box.replaceChildren(...label.dataset.term.split(' ').map((id) => document.getElementById(id).cloneNode(true)));
    for (const text of box.children) text.removeAttribute('id');
    if (!box.matches(':popover-open')) box.showPopover();
    const place = label.getBoundingClientRect(),
      { width, height } = box.getBoundingClientRect();
    const below = place.bottom + 6;
    box.style.left = `${Math.max(8, Math.min(place.left, innerWidth - width - 8))}px`;
    box.style.top = `${below + height > innerHeight ? Math.max(8, place.top - height - 6) : below}px`;
  };

  const labelOf = (event) => event.target.closest?.('[data-term]');
  document.addEventListener('pointerover', (event) => {
    if (event.pointerType === 'touch' || box.contains(event.target)) return clearTimeout(timer);
    const label = labelOf(event);
    clearTimeout(timer);
    timer = setTimeout(() => (label ? show(label) : hide()), label ? POINTED_MS : POINTED_MS / 2);
  });
  document.addEventListener('focusin', (event) => {
    const label = labelOf(event);
    if (label && event.target.matches(':focus-visible')) show(label);
    else hide();
  });
  document.addEventListener('click', (event) => {
    const label = labelOf(event);
    if (label && control(label) === label) show(label);
    else hide();
  });
  document.addEventListener(
    'keydown',
    (event) => {
      if (event.key === 'Escape' && box.matches(':popover-open')) {
        hide();
        event.stopPropagation();
        return;
      }
      const all = stops(),
        place = all.indexOf(event.target);
      const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
      if (place < 0 || !step) return;
      event.preventDefault();
      event.stopPropagation();
      current = (place + step + all.length) % all.length;
      all.forEach((label, other) => label.setAttribute('tabindex', other === current ? 0 : -1));
      all[current].focus();
    },
    true,
  );
  document.addEventListener('page:left', () => {
    hide();
    current = 0;
  });
  document.addEventListener('scroll', hide, { capture: true, passive: true });

  const start = async () => {
    const response = await fetch(store.dataset.source);
    if (!response.ok) return;
    const meanings = Object.entries(await response.json());
    terms = meanings
      .map(([names, meaning], number) => ({ names: names.split('|'), meaning, id: `term-${number}` }))
      .sort((one, other) => other.names[0].length - one.names[0].length);
    for (const term of terms) {
      term.pattern = new RegExp(
        `(?<![\\p{L}\\d])(${term.names.map(escaped).join('|')})${PLURAL}(?![\\p{L}\\d-])`,
        'giu',
      );
      const text = document.createElement('p'),
        name = document.createElement('b');
      text.id = term.id;
      name.textContent = `${term.names.join(', ')}: `;
      text.append(name, term.meaning);
      store.append(text);
    }
    explain();
    for (const moment of ['live:frame', 'htmx:afterSettle', 'page:updated']) document.addEventListener(moment, explain);
  };
  start().catch(() => {
    /* without an answer, the page has no explanations */
  });
})();
