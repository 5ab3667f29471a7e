/* The page "New virtual machine": new files are offered, and the operating system and the file follow each other,
   until the user has chosen both. */
(() => {
  const form = document.querySelector('#new-machine');
  const fields = form.elements;
  const lists = { template: fields.template, empty: fields.medium, existing: fields.file };
  const likelySystem = () => lists[fields.source.value]?.selectedOptions[0]?.dataset.system ?? fields.system.value;
  const content = (list) => JSON.stringify([...list.options].map((option) => [option.value, option.text]));
  const chosenFields = new Set();
  if (fields.system.value !== likelySystem()) chosenFields.add('system');
  // A form that has come back with errors contains what the user sent.
  if (form.closest('[data-entered]')) chosenFields.add('source');

  const fits = (option) => Boolean(option?.value) && option.dataset.system === fields.system.value;
  const namesSystem = (option) => option.hasAttribute('data-names-system');

  function selectFitting(list) {
    if (chosenFields.has(list.name) || fits(list.selectedOptions[0])) return;
    const fitting = [...list.options].filter(fits);
    if (fitting.length) list.value = (fitting.find(namesSystem) ?? fitting[0]).value;
  }

  /* Without a template of the system, its installation medium is used. Only the user selects an existing disk. */
  function followSystem() {
    selectFitting(fields.template);
    selectFitting(fields.medium);
    if (['source', 'template', 'medium'].some((name) => chosenFields.has(name))) return;
    if (fits(fields.template.selectedOptions[0])) fields.source.value = 'template';
    else if (fits(fields.medium.selectedOptions[0])) fields.source.value = 'empty';
  }

  function follow(event) {
    if (!event.detail?.isAutomatic) chosenFields.add(event.target.name);
    if (event.target === fields.system) followSystem();
    if (!chosenFields.has('system')) fields.system.value = likelySystem();
  }

  /* A chosen file stays even if it is gone, so that no other one takes its place unnoticed. */
  function renew(list, offered) {
    const [chosen] = list.selectedOptions;
    const options = [...offered.cloneNode(true).options];
    if (chosen && !options.some((option) => option.value === chosen.value)) options.push(chosen);
    if (content(list) === content({ options })) return;
    list.replaceChildren(...options);
    if (chosen) list.value = chosen.value;
    list.dispatchEvent(new CustomEvent('change', { bubbles: true, detail: { isAutomatic: true } }));
  }

  // Captured, so that the summary is requested with the new value.
  form.addEventListener('change', follow, true);
  new MutationObserver(() => {
    for (const offered of document.querySelectorAll('#file-lists select')) renew(fields[offered.dataset.for], offered);
  }).observe(document.querySelector('#file-lists').parentElement, { attributes: true, childList: true, subtree: true });
})();
