/* Users can fill in a form before the scripts of its page have run, and browsers restore the fields of a page that is loaded again.
   Forms that show the effect of each entry then catch up. */
(() => {
  const isSelectionChanged = (options) => {
    const initial = options.findIndex((option) => option.defaultSelected);
    return options.findIndex((option) => option.selected) !== Math.min(Math.max(0, initial), options.length - 1);
  };
  const isChanged = (field) => {
    if (field.options) return isSelectionChanged([...field.options]);
    // A check box has a value that does not depend on the user.
    if (['checkbox', 'radio'].includes(field.type)) return field.checked !== field.defaultChecked;
    return field.value !== field.defaultValue;
  };
  window.clusterConsole = Object.assign(window.clusterConsole ?? {}, { isChanged });

  window.addEventListener('load', () => {
    for (const form of document.querySelectorAll('form[hx-trigger*="input"]'))
      if ([...form.querySelectorAll('input, textarea, select')].some(isChanged))
        form.dispatchEvent(new Event('change'));
  });
})();
