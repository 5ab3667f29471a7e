/* The preview of a wall: how high the text is for this screen and distance. */
(() => {
  const CAPITALS = 4.654; /* mm for each metre: 16 arc minutes */
  const form = document.getElementById('settings');
  if (!form) return;
  const show = () => {
    const metres = Number(form.elements.metres.value),
      pixels = (Number(form.dataset.pixels) * metres) / Number(form.elements.inches.value),
      figures = {
        pixels: Math.round(pixels),
        size: Math.round(CAPITALS * metres),
        metres,
      };
    form.style.setProperty('--px', pixels);
    for (const part of form.querySelectorAll('[data-text]'))
      part.textContent = part.dataset.text.replace(/\{(\w+)\}/g, (_, name) => figures[name]);
  };
  form.addEventListener('input', show);
  form.addEventListener('reset', () => setTimeout(show));
  show();
})();
