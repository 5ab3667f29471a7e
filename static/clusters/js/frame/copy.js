/* Buttons that copy a text. Selecting the text first also works without HTTPS, where browsers block the clipboard. */
addEventListener('click', (event) => {
  const button = event.target.closest('[data-copy]');
  if (!button) return;
  getSelection().selectAllChildren(document.getElementById(button.dataset.copy));
  if (document.execCommand('copy')) button.textContent = button.dataset.copied;
});
