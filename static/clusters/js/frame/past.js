/* A page of an earlier moment: disables what would change something, and says why. The server refuses it in any case. */
(() => {
  const CHANGING =
    '[data-operator], a:has(> .creation-label), #main [hx-target="#dialog"], #details [hx-target="#dialog"]';
  const disable = () => {
    for (const button of document.querySelectorAll(CHANGING)) {
      button.setAttribute('aria-disabled', 'true');
      button.title = document.body.dataset.whyDisabled;
    }
    for (const form of document.querySelectorAll('#main form[method="post"]'))
      for (const field of form.elements) field.disabled = true;
  };
  for (const name of ['htmx:afterSettle', 'moment:shown']) document.addEventListener(name, disable);
  new MutationObserver(disable).observe(document.body, { childList: true, subtree: true });
  disable();

  /* The selection and the filter are in the address, which changes after the page was rendered. */
  const presentAddress = () => {
    const address = new URL(location.href);
    for (const name of ['at', 'bar', 'left']) address.searchParams.delete(name);
    return address;
  };
  /* From a field, because browsers block the clipboard without HTTPS. */
  const copyLink = (button) => {
    const field = Object.assign(document.createElement('input'), { value: location.href, className: 'sr-only' });
    button.after(field);
    field.select();
    const isCopied = document.execCommand('copy');
    field.remove();
    button.focus();
    if (!isCopied) return;
    button.querySelector('span').textContent = button.dataset.copyLink;
    window.clusterConsole.announce(button.dataset.copyLink);
  };
  document.addEventListener('click', ({ target }) => {
    if (target.closest('#return-to-now')) target.closest('a').href = presentAddress();
    else if (target.closest('[data-show-now]')) location.href = presentAddress();
    else if (target.closest('[data-copy-link]')) copyLink(target.closest('[data-copy-link]'));
  });
})();
