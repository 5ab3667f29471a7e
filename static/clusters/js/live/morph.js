/* Changes an element of the page into a fresh one, and touches only what differs: focus, scroll positions, selected text and
   typed text stay. Elements are recognised by their id, others by their place and kind.

   window.clusterConsole.morph(old, fresh, { keepsAttribute, keepsElement, inside }) returns the element that is on the page afterwards.
   keepsAttribute(name, element): the attribute belongs to the browser and stays as it is.
   keepsElement(old, fresh): the element stays as it is, with everything in it.
   inside: only the children are changed, not the element itself. */
(() => {
  const TYPED = 'input, textarea, select';
  const hasFields = (element) => element.matches(TYPED) || element.querySelector(TYPED) !== null;

  const morphAttributes = (old, fresh, rules) => {
    /* By name, because `attributes` creates an object for each. */
    for (const name of fresh.getAttributeNames()) {
      const value = fresh.getAttribute(name);
      if (old.getAttribute(name) !== value && !rules.keepsAttribute(name, old)) old.setAttribute(name, value);
    }
    for (const name of old.getAttributeNames()) {
      if (name.endsWith('-busy') && old.hasAttribute('data-busy')) continue;
      if (!fresh.hasAttribute(name) && !rules.keepsAttribute(name, old)) old.removeAttribute(name);
    }
  };

  /* After a user has changed a field, its attributes no longer contain its value. The field with the focus stays as it is. */
  const morphField = (old, fresh, rules) => {
    if (old === rules.active) return;
    if (old.matches('input:not([type="file"]), textarea') && old.value !== fresh.value) old.value = fresh.value;
    for (const state of ['checked', 'selected', 'indeterminate']) {
      if (state in old && old[state] !== fresh[state]) old[state] = fresh[state];
    }
  };

  /* Return the old version of `fresh`: `next` or one of the children after it. Without an id, it is the next child of the
     same kind, but not one behind an element that is still needed. */
  const findMatch = (next, fresh, wanted) => {
    for (let child = next; child; child = child.nextSibling) {
      if (
        fresh.id
          ? child.id === fresh.id && child.nodeName === fresh.nodeName
          : child.nodeName === fresh.nodeName && !child.id
      )
        return child;
      if (!fresh.id && wanted.has(child.id)) return null;
    }
    return null;
  };

  const morphChildren = (parent, fresh, rules) => {
    const children = [],
      wanted = new Set();
    for (let child = fresh.firstChild; child; child = child.nextSibling) {
      children.push(child);
      if (child.id) wanted.add(child.id);
    }
    let next = parent.firstChild;
    for (const child of children) {
      const match = findMatch(next, child, wanted);
      if (!match) {
        parent.insertBefore(child, next);
        continue;
      }
      /* Remove the elements before it that are not needed. The element itself then need not move, and keeps its focus. */
      while (next !== match && !wanted.has(next.id)) {
        const gone = next;
        next = next.nextSibling;
        gone.remove();
      }
      if (next === match) next = match.nextSibling;
      else parent.insertBefore(match, next);
      morphNode(match, child, rules);
    }
    while (next) {
      const gone = next;
      next = next.nextSibling;
      gone.remove();
    }
  };

  const morphNode = (old, fresh, rules) => {
    if (old.nodeType !== Node.ELEMENT_NODE) {
      if (old.data !== fresh.data) old.data = fresh.data;
      return old;
    }
    if (rules.keepsElement(old, fresh)) return old;
    if (old.nodeName !== fresh.nodeName) {
      old.replaceWith(fresh);
      return fresh;
    }
    if (old.isEqualNode(fresh) && !(rules.hasFields && hasFields(old))) return old;
    morphAttributes(old, fresh, rules);
    morphChildren(old, fresh, rules);
    if (rules.hasFields) morphField(old, fresh, rules);
    return old;
  };

  const morph = (old, fresh, { keepsAttribute = () => false, keepsElement = () => false, inside = false } = {}) => {
    const active = document.activeElement;
    const isTyping = active?.matches('input, textarea') && old.contains(active);
    const selection = isTyping && active.selectionStart !== null ? [active.selectionStart, active.selectionEnd] : null;
    const field = active?.matches(TYPED) ? active : null;
    const rules = { keepsAttribute, keepsElement, active: field, hasFields: hasFields(old) };
    const now = inside ? old : morphNode(old, fresh, rules);
    if (inside) morphChildren(old, fresh, rules);
    /* Return the focus to an element that was moved, or replaced by one with the same id. */
    if (active?.id && document.activeElement !== active) {
      const same = document.getElementById(active.id);
      same?.focus({ preventScroll: true });
      if (selection) same?.setSelectionRange?.(...selection);
    }
    return now;
  };

  window.clusterConsole = Object.assign(window.clusterConsole ?? {}, { morph });
})();
