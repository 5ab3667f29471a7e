/* The query of a list: addresses contain times in UTC, and people enter them in their own time zone. */
(() => {
  const local = (at) => new Date(at - at.getTimezoneOffset() * 6e4).toISOString().slice(0, 16);
  const write = (input) => {
    const sent = document.getElementById(input.dataset.moment);
    const at = input.value ? new Date(input.value) : null;
    sent.value = at ? `${at.toISOString().slice(0, 16)}Z` : '';
  };
  const read = () => {
    for (const input of document.querySelectorAll('input[data-moment]')) {
      const at = new Date(document.getElementById(input.dataset.moment).value);
      if (!input.value && !Number.isNaN(at.getTime())) input.value = local(at);
    }
  };
  /* Before htmx collects the fields: another choice than "From … to …" ends a period that was entered before */
  document.addEventListener(
    'change',
    (event) => {
      if (event.target.matches('input[data-moment]')) write(event.target);
      if (event.target.matches('#query [name="last"]'))
        for (const input of document.querySelectorAll('input[data-moment]'))
          document.getElementById(input.dataset.moment).disabled = event.target.value !== 'between';
    },
    true,
  );
  document.addEventListener('click', (event) => {
    for (const menu of document.querySelectorAll('.query-menu[open]'))
      if (!menu.contains(event.target)) menu.open = false;
  });
  document.addEventListener('keydown', (event) => {
    const menu = event.key === 'Escape' && event.target.closest('.query-menu[open]');
    if (!menu) return;
    menu.open = false;
    menu.querySelector('summary').focus();
  });
  for (const name of ['live:frame', 'page:shown']) document.addEventListener(name, read);
  read();
})();
