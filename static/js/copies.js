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

document.addEventListener('submit', (event) => {
  const status = event.target.querySelector('[data-copying]');
  if (status && event.submitter?.name !== 'download') status.textContent = status.dataset.copying;
});
