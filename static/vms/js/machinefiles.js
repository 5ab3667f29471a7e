/* The page "New virtual machine": new files are offered, and the operating system follows the chosen file. */
(() => {
  const form = document.querySelector('#new-machine');
  const fields = form.elements;
  const lists = { template: fields.template, empty: fields.medium, existing: fields.file };
  const likelySystem = () => lists[fields.source.value]?.selectedOptions[0]?.dataset.system ?? fields.system.value;
  const content = (list) => JSON.stringify([...list.options].map((option) => [option.value, option.text]));
  let isChosen = fields.system.value !== likelySystem();

  function followFile(event) {
    if (event.target === fields.system) isChosen = true;
    if (!isChosen) fields.system.value = likelySystem();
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
  form.addEventListener('change', followFile, true);
  new MutationObserver(() => {
    for (const offered of document.querySelectorAll('#file-lists select')) renew(fields[offered.dataset.for], offered);
  }).observe(document.querySelector('#file-lists').parentElement, { attributes: true, childList: true, subtree: true });
})();
