/* Disables the actions of operators for users who may only read, and says why. The server renders these parts once for all
   users, so the page has to do it. The server refuses such requests in any case. */
(() => {
  const refuse = () => {
    const why = document.getElementById('readers-why');
    if (document.body.dataset.tier !== 'reader' || !why) return;
    /* With limited permissions, the answer depends on the object. The server gives it when the button is used. */
    const refused = 'limited' in why.dataset ? '[data-operator]:not([data-per-object])' : '[data-operator]';
    for (const button of document.querySelectorAll(refused)) {
      button.setAttribute('aria-disabled', 'true');
      button.setAttribute('aria-describedby', why.id);
      button.title = why.textContent;
    }
  };
  for (const moment of ['live:frame', 'htmx:afterSettle']) document.addEventListener(moment, refuse);
  refuse();
})();
