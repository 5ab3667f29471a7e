/* The form "Properties": counts the changes, shows the stored value below each of them, and finds settings by name. */
(() => {
  const dialog = document.getElementById('dialog');
  const form = () => dialog.querySelector('form.properties');
  /* Spaces around commas make no difference, and the order only where it counts. */
  const compared = (text, list) => {
    const words = text.split(',').map((word) => word.trim());
    return (list === 'several' ? words.sort() : words).join(',');
  };
  const isChanged = (setting, data) => {
    const { name, list } = setting.dataset,
      entered = data.getAll(name);
    if (setting.querySelector('fieldset[disabled]')) return false;
    if (data.has(`empty-${name}`)) return true;
    if (data.get(`chosen-${name}`) === 'stored') return false;
    const now = list === undefined ? (entered.at(-1) ?? '') : entered.join(',');
    return compared(now, list) !== compared(data.get(`seen-${name}`) ?? '', list);
  };
  const update = () => {
    const data = new FormData(form()),
      status = form().querySelector('.dialog-footer [role="status"]');
    let count = 0;
    for (const setting of form().querySelectorAll('.property')) {
      const changed = isChanged(setting, data);
      setting.classList.toggle('changed', changed);
      setting.querySelector('.was').hidden = !changed;
      if (changed) count += 1;
    }
    for (const button of form().querySelectorAll('[data-section]')) {
      const section = document.getElementById(button.dataset.section);
      button.querySelector('.changed-dot').hidden = !section.querySelector('.changed');
    }
    const apply = form().querySelector('[data-apply]');
    for (const element of [status, apply]) {
      const { none, one, many } = element.dataset;
      element.textContent = count > 1 ? many.replace('{count}', count) : count ? one : none;
    }
    form().querySelector('[data-undo-all]').hidden = !count;
    apply.disabled = !count && !form().querySelector('.rivals');
  };
  /* Hide the settings whose title and texts do not contain what was entered. */
  const find = (text) => {
    const wanted = text.trim().toLowerCase();
    for (const section of form().querySelectorAll('.properties-section')) {
      const title = section.querySelector('legend').textContent;
      for (const setting of section.querySelectorAll('.property'))
        setting.hidden = !`${title} ${setting.textContent}`.toLowerCase().includes(wanted);
      section.hidden = !section.querySelector('.property:not([hidden])');
    }
  };
  /* Mark the section that is in sight. */
  const markSection = () => {
    const sections = [...form().querySelectorAll('.properties-section')],
      top = form().querySelector('.dialog-body').getBoundingClientRect().top + 60,
      seen = sections.findLast((section) => section.getBoundingClientRect().top < top && !section.hidden);
    for (const button of form().querySelectorAll('[data-section]'))
      button.setAttribute('aria-current', String(button.dataset.section === (seen || sections[0])?.id));
  };
  dialog.addEventListener(
    'scroll',
    (event) => {
      if (event.target.matches('.properties .dialog-body')) markSection();
    },
    { capture: true, passive: true },
  );
  /* The pencil beside a fact names the setting that it changes. The focus comes last: htmx sets it, too. */
  const showSetting = (name) => {
    const setting = name && form().querySelector(`.property[data-name="${CSS.escape(name)}"]`);
    if (!setting) return;
    setting.scrollIntoView({ block: 'center' });
    setting.querySelector('select, input:not([type="hidden"])')?.focus();
  };
  for (const name of ['input', 'change'])
    dialog.addEventListener(name, (event) => {
      if (!form()) return;
      if (event.target.matches('[data-find-setting]')) find(event.target.value);
      else update();
    });
  dialog.addEventListener('click', (event) => {
    const section = event.target.closest('[data-section]');
    if (section) document.getElementById(section.dataset.section).scrollIntoView({ block: 'start' });
  });
  dialog.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' || !form()) return;
    if (event.target.matches('[data-find-setting]')) event.preventDefault();
    else if (event.ctrlKey) form().querySelector('[data-apply]').click();
  });
  document.addEventListener('htmx:afterSwap', (event) => {
    if (event.detail.target !== dialog || !form()) return;
    update();
    markSection();
  });
  document.addEventListener('htmx:afterSettle', (event) => {
    if (event.detail.target === dialog && form()) showSetting(event.detail.requestConfig?.elt?.dataset.setting);
  });
})();
