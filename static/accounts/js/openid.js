/* People confirm at their provider in a tab of its own, so that the form of the action keeps its answers. */
(() => {
  const channel = new BroadcastChannel('identity-confirmed');
  if (document.getElementById('identity-confirmed')) {
    channel.postMessage('');
    window.close();
    return;
  }
  /* The link leads to a page with one button. Sending its form here saves that click. */
  addEventListener('click', (event) => {
    const link = event.target.closest('[data-confirmation] a');
    if (!link) return;
    event.preventDefault();
    const form = Object.assign(document.createElement('form'), { method: 'post', action: link.href, target: '_blank' });
    const token = link.closest('form')?.elements.csrfmiddlewaretoken;
    const value = token?.value ?? JSON.parse(document.body.getAttribute('hx-headers'))['X-CSRFToken'];
    form.append(Object.assign(document.createElement('input'), { type: 'hidden', name: 'csrfmiddlewaretoken', value }));
    document.body.append(form);
    form.submit();
    form.remove();
  });
  /* Only the text changes. The server decides by the session. */
  channel.addEventListener('message', () => {
    for (const field of document.querySelectorAll('[data-confirmation]')) {
      const status = field.querySelector('[data-confirmed]');
      status.textContent = status.dataset.confirmed;
      status.focus();
      field.querySelector('a')?.remove();
    }
  });
})();
