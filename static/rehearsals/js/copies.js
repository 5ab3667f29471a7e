// The pages that copy a cluster and load one from a file. Both also work without this script.
'use strict';

document.addEventListener('click', (event) => {
  const button = event.target.closest('[data-use-name]');
  if (!button) return;
  const field = button.form.elements.name;
  field.value = button.dataset.useName;
  field.classList.remove('bad');
  field.focus();
  document.getElementById('wrong-name').replaceChildren();
  button.remove();
});

// The server ends a larger request without a page.
document.addEventListener('change', (event) => {
  const field = event.target;
  if (!field.dataset.maxBytes) return;
  field.setCustomValidity(field.files[0]?.size > Number(field.dataset.maxBytes) ? field.dataset.tooLarge : '');
  field.reportValidity();
});

// The proposed name contains that of the original, which a copy with replaced names must not show.
document.addEventListener('change', (event) => {
  const field = event.target.name === 'names' && event.target.form.elements.name;
  if (!field) return;
  const { usual, neutral } = field.dataset;
  if ([usual, neutral].includes(field.value)) field.value = event.target.value === 'replace' ? neutral : usual;
});

document.addEventListener('submit', (event) => {
  const form = event.target;
  const status = form.querySelector('[data-copying]');
  if (!status || event.submitter?.name === 'download') return;
  const button = form.querySelector('.btn.primary');
  const label = button.textContent;
  status.textContent = button.textContent = status.dataset.copying;
  button.classList.remove('primary');
  // A second request would fail, because the first one has taken the name.
  const buttons = form.querySelectorAll('button:not([name="download"])');
  for (const other of buttons) other.disabled = true;
  const restore = () => {
    status.textContent = '';
    button.textContent = label;
    button.classList.add('primary');
    for (const other of buttons) other.disabled = false;
  };
  window.addEventListener('pageshow', restore, { once: true });
});
