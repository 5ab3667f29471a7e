/* A button says how many boxes of its form are selected, for example "Start patching 6 nodes". Clicks count, too, because
   buttons can select boxes. */
(() => {
  const button = document.querySelector('[data-counts]'),
    form = button.form;
  const update = () => {
    const count = form.querySelectorAll(`[name="${button.dataset.counts}"]:checked`).length;
    button.textContent = count === 1 ? button.dataset.one : button.dataset.many.replace('{count}', count);
  };
  for (const event of ['change', 'click']) form.addEventListener(event, () => setTimeout(update));
  update();
})();
