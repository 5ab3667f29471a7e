/* The page "New virtual machine": show the first field to correct when the form has come back with errors. */
(() => {
  const error = document.querySelector('[data-entered] #new-machine .wrong');
  const row = error?.closest('.form-row, fieldset');
  if (!row) return;
  const field = row.querySelector('[aria-invalid], [type="radio"]:checked');
  field?.setAttribute('aria-describedby', error.parentElement.id);
  field?.focus({ preventScroll: true });
  // In the middle, because the bar with the buttons covers the lower edge of the window.
  row.scrollIntoView({ block: 'center' });
})();
