/* The fields of a schedule appear at the top of a form that scrolls, and are chosen at its bottom. */
document.querySelector('.start-choice').addEventListener('change', () => {
  document.querySelector('.schedule-fields').closest('.panel').scrollIntoView({ block: 'nearest' });
});
