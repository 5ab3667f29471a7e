/* Fills in what changes all the time in the list of roles: processor use, which arrives over the websocket, and uptime. */
window.clusterConsole.eachPage(({ dataset, listen, repeat }) => {
  const INTERVAL = 1e4;
  const { unknown } = dataset;
  const gauge = document.getElementById('use-gauge').content.firstElementChild;
  let use = new Map();

  const drawUse = (place) => {
    const percent = use.get(place.closest('.row').dataset.id) ?? '';
    if (!place.firstElementChild) place.append(gauge.cloneNode(true));
    else if (place.firstElementChild.dataset.percent === percent) return;
    const share = place.firstElementChild;
    const figure = share.querySelector('.figure');
    share.dataset.percent = percent;
    share.querySelector('.bar').classList.toggle('unread', !percent);
    share.querySelector('.bar-used').setAttribute('width', Math.min(100, Number(percent)));
    figure.textContent = percent ? `${percent} %` : '–';
    figure.title = percent ? '' : unknown;
  };

  const drawUptime = (place) => {
    const seconds = (window.clusterConsole.clusterNow(place) - Date.parse(place.dataset.upSince)) / 1e3;
    window.clusterConsole.setText(place, seconds < 60 ? '< 1 min' : window.clusterConsole.briefAge(seconds));
  };

  const draw = (selector = '') => {
    document.querySelectorAll(`#rows [data-use]${selector}`).forEach(drawUse);
    document.querySelectorAll(`#rows [data-up-since]${selector}`).forEach(drawUptime);
  };

  listen(document, 'live:use', ({ detail: { token, figures } }) => {
    const ids = [...document.querySelectorAll('#rows > .row:not(.gone)')].map((row) => row.dataset.id).sort();
    const isForTheseRows = token === document.getElementById('at').dataset.token.replace(/~$/, '');
    if (!isForTheseRows || figures.length !== ids.length) return;
    use = new Map(ids.map((id, place) => [id, figures[place]]));
    draw();
  });
  /* An update of a row empties its places. */
  for (const name of ['live:frame', 'htmx:afterSettle']) listen(document, name, () => draw(':empty'));
  listen(document, 'visibilitychange', () => draw());
  repeat(() => document.hidden || draw(), INTERVAL);
  draw();
});
