document.addEventListener('click', (event) => {
  if (event.target.closest('[data-print]')) print();
});
/* A printed page contains its title and the time of its data. */
addEventListener('beforeprint', () => {
  const read = new Date(
    window.clusterConsole.lastMessage?.() ?? Date.parse(document.querySelector('meta[name="server-time"]').content),
  );
  document.getElementById('printed').textContent =
    `${document.title} · ${read.toLocaleString(document.documentElement.lang === 'en' ? 'en-GB' : document.documentElement.lang)}`;
});
