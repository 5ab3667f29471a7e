// The download of logs. The page stays open while the browser receives the file, and asks for the progress.
(() => {
  const DOUBLE_CLICK_MS = 2000;
  const status = () => document.getElementById('log-status')?.textContent ?? '';
  let submittedAt = -Infinity;
  let announced = status();

  // A second request would make the browser drop the first one.
  document.getElementById('download-logs').addEventListener('submit', (event) => {
    if (event.timeStamp - submittedAt < DOUBLE_CLICK_MS) event.preventDefault();
    else submittedAt = event.timeStamp;
  });

  // A button that is replaced while it is pressed gets no click.
  document.addEventListener('htmx:beforeSwap', (event) => {
    if (event.target.id === 'log-progress' && event.target.querySelector('button:active')) event.preventDefault();
  });

  document.addEventListener('htmx:afterSettle', () => {
    if (status() === announced) return;
    announced = status();
    document.getElementById('log-announcement').textContent = announced;
  });
})();
