/* The form "Properties": finds settings by name, goes to a section or setting, and marks the section in sight. */
(() => {
  const dialog = document.getElementById('dialog');
  const sections = () => [...dialog.querySelectorAll('.properties-section')];
  /* Hide the settings whose title and texts do not contain what was entered. */
  const find = (text) => {
    const wanted = text.trim().toLowerCase();
    for (const section of sections()) {
      const title = section.querySelector('legend').textContent,
        parts = [...section.querySelectorAll(':scope > [data-findable]')];
      for (const part of parts) part.hidden = !`${title} ${part.textContent}`.toLowerCase().includes(wanted);
      section.hidden = parts.every((part) => part.hidden);
    }
    dialog.querySelector('[data-none-found]').hidden = !wanted || sections().some((section) => !section.hidden);
  };
  /* The last sections cannot scroll to the top, so the one with the focus counts while its title is in sight. */
  const markSection = () => {
    const { top, bottom } = dialog.querySelector('.dialog-body').getBoundingClientRect(),
      start = (section) => section.getBoundingClientRect().top,
      shown = sections().filter((section) => !section.hidden),
      focused = shown.find((one) => one.matches(':focus-within') && start(one) >= top && start(one) < bottom),
      current = focused ?? shown.findLast((section) => start(section) < top + 60) ?? shown[0];
    for (const button of dialog.querySelectorAll('[data-section]'))
      button.setAttribute('aria-current', String(button.dataset.section === current?.id));
  };
  /* Memory and the offline action have longer names in some forms. */
  const showSetting = (name) => {
    const named = (match) => dialog.querySelector(`.setting-value[data-name${match}"${CSS.escape(name)}"]`),
      setting = name && (named('=') ?? named('*='));
    if (!setting) return;
    const inTable = name === 'possible_owners' ? '[type="checkbox"]' : 'select';
    setting.closest('.properties-section').scrollIntoView({ block: 'start' });
    (
      setting.closest('.owner-table')?.querySelector(inTable) ??
      setting.querySelector('input:checked') ??
      setting.querySelector('select, textarea, input:not([type="hidden"])')
    )?.focus();
  };
  dialog.addEventListener('scroll', ({ target }) => target.matches('.properties .dialog-body') && markSection(), {
    capture: true,
    passive: true,
  });
  dialog.addEventListener('input', ({ target }) => {
    if (!target.matches('[data-find-setting]')) return;
    find(target.value);
    markSection();
  });
  dialog.addEventListener('click', (event) => {
    const section = document.getElementById(event.target.closest('[data-section]')?.dataset.section);
    if (!section) return;
    dialog.querySelector('[data-find-setting]').value = '';
    find('');
    section.scrollIntoView({ block: 'start' });
    section.focus({ preventScroll: true });
    markSection();
  });
  dialog.addEventListener('properties-shown', markSection);
  /* The settings that were read meanwhile arrive as a new form. */
  let searched = '';
  dialog.addEventListener('htmx:beforeSwap', () => (searched = dialog.querySelector('[data-find-setting]')?.value));
  dialog.addEventListener('htmx:afterSwap', ({ target }) => {
    const field = target === dialog && searched && dialog.querySelector('[data-find-setting]');
    if (field) find((field.value = searched));
  });
  /* A button or an address names the setting that it changes. The focus comes last: htmx sets it, too. */
  document.addEventListener('htmx:afterSettle', ({ detail }) => {
    const form = detail.target === dialog && dialog.querySelector('form.properties');
    if (form) showSetting(detail.requestConfig?.elt?.dataset.setting ?? form.dataset.opensAt);
  });
})();
