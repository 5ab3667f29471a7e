/* Shows the screen of a virtual machine with noVNC. After a loss the last picture stays, and the page connects again. */
const main = document.getElementById('main'),
  target = document.getElementById('screen'),
  find = (id) => document.getElementById(id),
  machine = () => document.getElementById('machine').dataset;
const novnc = new URL(main.dataset.novnc, location);
const [{ default: RFB }, log] = await Promise.all([import(novnc), import(new URL('util/logging.js', novnc))]);
log.initLogging('none'); /* the page shows errors itself */
const { setText, age, clock, now, everySecond, announce } = window.clusterConsole;

const MAX_ATTEMPTS = 10,
  MAX_PAUSE = 10 /* seconds */,
  KEY_INTERVAL = 20; /* about 50 characters a second */
const FORBIDDEN = 4403;
const SIZES = { fit: [true, false], full: [false, false], resize: [true, true] };

let rfb = null,
  canvas = null /* the last picture */,
  attempts = 0,
  nextAttempt = 0 /* when, in the time of this browser; 0: no further attempt */,
  lostAt = 0,
  pasting = Promise.resolve() /* a second text waits for the first */,
  node = machine().node;

const show = (view) => {
  main.dataset.view = view;
  for (const button of main.querySelectorAll('.need')) button.toggleAttribute('aria-disabled', false);
  for (const button of main.querySelectorAll('.need')) button.setAttribute('aria-disabled', String(view !== 'on'));
};

const requestTicket = async () => {
  const token = JSON.parse(document.body.getAttribute('hx-headers'));
  const options = { method: 'POST', headers: { ...token, 'X-Requested-With': 'screen' } };
  const answer = await fetch(main.dataset.tickets, { ...options, signal: AbortSignal.timeout(10e3) });
  if (answer.status === 401) location.reload(); /* signed out: leads to the sign-in page and back */
  return answer.json();
};

const connect = async () => {
  nextAttempt = 0;
  attempts += 1;
  if (rfb || machine().state !== 'on') return;
  if (main.dataset.view !== 'lost') show('connecting');
  setText(find('lost-reason'), '');
  const attempt = attempts;
  let answer = null;
  try {
    answer = await requestTicket();
  } catch {
    lose();
    return;
  }
  if (attempt !== attempts) return;
  if (!answer.ticket) {
    setText(find('lost-reason'), answer.reason);
    lose();
    return;
  }
  const { cluster, role } = main.dataset;
  const query = new URLSearchParams({ cluster, role, ticket: answer.ticket, lang: document.documentElement.lang });
  const socket = new WebSocket(`${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/screen/?${query}`);
  /* noVNC ignores text messages: as bytes they are empty. */
  socket.addEventListener('message', (event) => {
    if (typeof event.data === 'string') receive(JSON.parse(event.data));
    else find('step-node')?.classList.replace('current', 'done');
  });
  socket.addEventListener('close', (event) => {
    if (event.code === FORBIDDEN) attempts = MAX_ATTEMPTS;
  });
  begin(new RFB(target, socket, { shared: true }));
};

const begin = (screen) => {
  rfb = screen;
  rfb.background = '';
  resize();
  rfb.addEventListener('connect', () => {
    find('last')?.remove();
    canvas = target.querySelector('canvas');
    attempts = 0;
    lostAt = 0;
    show('on');
    announce(main.querySelector('.view-on .word').textContent);
    rfb.focus();
  });
  rfb.addEventListener('disconnect', () => {
    rfb = null;
    lose();
  });
  rfb.addEventListener('credentialsrequired', (event) => askPassword(event.detail.types));
  rfb.addEventListener('securityfailure', (event) => {
    setText(find('lost-reason'), event.detail.reason ?? '');
    attempts = MAX_ATTEMPTS; /* the same password would be refused again */
  });
};

const receive = ({ viewers, reason }) => {
  if (reason) setText(find('lost-reason'), reason);
  if (viewers) setText(find('viewers'), viewers.length ? `${find('viewers').dataset.text} ${viewers.join(', ')}` : '');
};

/* Keep the last picture, and connect again: first quickly, then every ten seconds. */
const lose = () => {
  lostAt ||= Date.now();
  setText(find('viewers'), '');
  if (canvas && !find('last')) {
    const picture = Object.assign(document.createElement('div'), { id: 'last' });
    picture.append(canvas);
    target.append(picture);
  }
  if (machine().state !== 'on') {
    show(machine().state);
    return;
  }
  setText(find('lost-at'), clock.format(now() - (Date.now() - lostAt)));
  show('lost');
  main.toggleAttribute('data-seen', Boolean(canvas));
  nextAttempt = attempts < MAX_ATTEMPTS ? Date.now() + Math.min(MAX_PAUSE, 2 ** attempts) * 1e3 : 0;
  tick();
};

const stop = (reason) => {
  attempts = MAX_ATTEMPTS;
  if (rfb) rfb.disconnect();
  else lose();
  if (reason) setText(find('lost-reason'), reason);
};

const tick = () => {
  if (main.dataset.view !== 'lost') return;
  setText(find('picture-age'), age((Date.now() - lostAt) / 1e3));
  setText(find('lost-note'), machine().note);
  const seconds = Math.max(0, Math.ceil((nextAttempt - Date.now()) / 1e3)),
    values = { seconds, number: attempts + 1, all: MAX_ATTEMPTS };
  const text = find('next-attempt').dataset.text.replace(/\{(\w+)\}/g, (_, name) => values[name]);
  setText(find('next-attempt'), nextAttempt ? text : '');
  main.querySelector('.view-lost [data-stop]').hidden = !nextAttempt;
  if (nextAttempt && !seconds) connect();
};
everySecond(tick);

/* The cluster has changed: the machine started, stopped, or moved to another node. */
document.addEventListener('live:frame', () => {
  const { state, node: owner } = machine();
  setText(find('node'), owner);
  setText(find('moving'), machine().moving);
  const moved = owner !== node;
  node = owner;
  if (state !== 'on') {
    if (!rfb) show(state);
  } else if (!rfb && (moved || !['lost', 'connecting'].includes(main.dataset.view))) {
    attempts = 0;
    connect();
  }
});

const resize = () => {
  if (!rfb) return;
  [rfb.scaleViewport, rfb.resizeSession] = SIZES[find('zoom').value];
};
find('zoom').addEventListener('change', resize);
new MutationObserver(() => {
  if (canvas && rfb) setText(find('size'), ` · ${canvas.width} × ${canvas.height}`);
}).observe(target, { subtree: true, childList: true, attributes: true, attributeFilter: ['width', 'height'] });

const askPassword = (types) => {
  const dialog = find('vnc-password'),
    fields = dialog.querySelector('form').elements;
  find('vnc-user').hidden = !types.includes('username');
  dialog.onclose = () => {
    const credentials = { username: fields.username.value, password: fields.password.value, target: '' };
    fields.password.value = '';
    if (dialog.returnValue === 'send') rfb?.sendCredentials(credentials);
    else stop();
  };
  dialog.returnValue = '';
  dialog.showModal();
};

/* Stops when the connection is lost: a command with a gap in it could do something else. */
const press = async (keys, screen) => {
  for (const { code, keysym, held } of keys) {
    if (!screen || rfb !== screen) return;
    if (held) screen.sendKey(held.keysym, held.code, true);
    screen.sendKey(keysym, code);
    if (held) screen.sendKey(held.keysym, held.code, false);
    await new Promise((resolve) => setTimeout(resolve, KEY_INTERVAL));
  }
};
const paste = async () => {
  const { type } = await import(main.dataset.keyboards);
  const { keys, missing } = type(find('paste-text').value, find('layout').value);
  find('paste-wrong').hidden = !missing;
  setText(find('paste-missing'), missing);
  if (missing) return;
  find('paste').close();
  find('paste-text').value = '';
  rfb?.focus();
  const screen = rfb;
  pasting = pasting.then(() => press(keys, screen));
};

const CLICKS = {
  'data-keys-cad': () => rfb?.sendCtrlAltDel(),
  'data-open-paste': () => find('paste').showModal(),
  'data-paste': paste,
  'data-full-screen': () => find('stage').requestFullscreen(),
  'data-connect': () => {
    attempts = 0;
    connect();
  },
  'data-stop': () => stop(),
};
main.addEventListener('click', (event) => {
  const button = event.target.closest('button:not([aria-disabled="true"])');
  for (const [name, act] of Object.entries(CLICKS)) if (button?.hasAttribute(name)) act();
});

/* Ctrl Alt Shift returns the keyboard to the page. noVNC releases all keys when the window loses the focus. */
addEventListener(
  'keydown',
  (event) => {
    if (!(event.ctrlKey && event.altKey && event.shiftKey) || !target.contains(document.activeElement)) return;
    event.preventDefault();
    event.stopPropagation();
    dispatchEvent(new Event('blur'));
    rfb?.blur();
    main.querySelector('[data-keys-cad]').focus();
  },
  true,
);

connect();
if (machine().state !== 'on') show(machine().state);
