"""Shows a recorded situation in Chromium, and finds what overlaps or does not fit."""

import json
from pathlib import Path
from urllib.parse import urlsplit

STATIC = Path(__file__).resolve().parents[3] / "static"
FULL_HD, PORTRAIT, UHD, PHONE = (1920, 1080), (1080, 1920), (3840, 2160), (390, 844)
FAULTS = """() => {
  const faults = [], pixel = parseFloat(getComputedStyle(document.documentElement).fontSize) / 10;
  const boxes = (selector) => [...document.querySelectorAll(selector)]
    .filter((one) => one.checkVisibility()).map((one) => [one, one.getBoundingClientRect()])
    .filter(([, box]) => box.width);
  const name = (one) => one.textContent.trim() || one.outerHTML.slice(0, 80);
  const apart = (found, spare) => found.forEach(([one, a], place) => found.slice(0, place).forEach(([other, b]) => {
    const across = Math.min(a.right, b.right) - Math.max(a.left, b.left);
    const down = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
    if (across > 3 * pixel && down > Math.max(3 * pixel, spare * Math.min(a.height, b.height)))
      faults.push(`${name(one)} overlaps ${name(other)}`);
  }));
  const texts = boxes('svg text, .says > *, .wall-facts :is(dt, dd), .wall-lines li > *, .wall-now > span');
  apart(texts, 0.25);
  apart(boxes('.plate, .plain-card, .role > rect:first-child'), 0);
  apart(boxes('.column, .caption, .card, .plain-card').filter(([one]) => !one.querySelector('.frame')), 0);
  apart(boxes('.answer, main, footer'), 0);
  const labels = boxes('.column text');
  for (const [route] of boxes('.route')) {
    const points = Array.from({ length: route.getTotalLength() / 4 },
      (_point, step) => route.getPointAtLength(4 * step).matrixTransform(route.getScreenCTM()));
    for (const [one, box] of labels)
      if (points.some(({ x, y }) => box.left < x && x < box.right && box.top + 3 * pixel < y && y < box.bottom))
        faults.push(`a route crosses ${name(one)}`);
  }
  const main = document.querySelector('main').getBoundingClientRect();
  for (const [one, box] of boxes('#wall-drawing > *'))
    if (Math.min(box.left - main.left, main.right - box.right, box.top - main.top, main.bottom - box.bottom)
        < -13 * pixel)
      faults.push(`${name(one)} leaves the map`);
  for (const [one, box] of texts) {
    if (box.left < 0 || box.right > innerWidth || box.bottom > innerHeight)
      faults.push(`${name(one)} leaves the screen`);
    if (one.matches('text') && one.getAttribute('font-size') < 20) faults.push(`${name(one)} is too small`);
  }
  for (const [one] of boxes('.caption text:not(.name)'))
    if (one.textContent.endsWith('…')) faults.push(`${name(one)} is cut`);
  for (const [one, box] of boxes('.why, .wall-lines .sign + b, .wall-lines .sign + b + span')) {
    const hidden = Math.max(one.scrollWidth - one.clientWidth, one.scrollHeight - one.clientHeight);
    if (hidden > 1 + 2 * pixel || box.bottom > one.closest('footer, .answer').getBoundingClientRect().bottom + 3)
      faults.push(`${name(one)} is cut`);
  }
  const page = document.documentElement;
  if (page.scrollHeight > innerHeight || page.scrollWidth > innerWidth + 4 * pixel + 1) faults.push('the page scrolls');
  return faults.slice(0, 5);
}"""


class Screen:
    def __init__(self, context, film: Path):
        self.film = json.loads(film.read_text())
        self.page = page = context.new_page()
        self.errors = []
        self.is_connected = True
        self._socket = None
        page.on("pageerror", lambda error: self.errors.append(str(error)))
        page.on("console", lambda one: one.type == "error" and "ERR_" not in one.text and self.errors.append(one.text))
        page.route("**/*", self._answer)
        page.route_web_socket("**/live/**", self._connect)
        with page.expect_response("**/readings/"):
            page.goto("http://localhost/wall/room/")
        page.wait_for_function("() => document.getElementById('at').dataset.now && document.fonts.status === 'loaded'")
        page.wait_for_selector(
            "#wall-key:visible, .plain-card, .far, body:not(:has(#wall-key[hidden]))", state="attached"
        )

    def show(self, step):
        frame = self.film["steps"][step]
        self.page.evaluate("delete document.getElementById('at').dataset.now")
        self._socket.send(frame)
        self.page.wait_for_function("() => document.getElementById('at').dataset.now")
        return self

    def disconnect(self):
        self.is_connected = False
        self._socket.close()

    def text(self, selector):
        return " ".join(" ".join(self.page.locator(selector).all_inner_texts()).split())

    def drawn(self, selector="text"):
        return self.page.locator(f"#wall-drawing {selector}").all_text_contents()

    def places(self, selector=".column .plate, .card > .plate"):
        return self.page.locator(selector).evaluate_all(
            "all => all.map(one => [one.x.baseVal.value, one.y.baseVal.value])"
        )

    def faults(self):
        return [*self.errors, *self.page.evaluate(FAULTS)]

    def _answer(self, route):
        path = urlsplit(route.request.url).path
        if path.startswith("/static/"):
            route.fulfill(path=STATIC / path.removeprefix("/static/"))
        elif not self.is_connected:
            route.abort()
        elif path.endswith("/readings/"):
            route.fulfill(body=self.film["readings"], content_type="application/json")
        else:
            headers = {"Content-Security-Policy": self.film["policy"], "Content-Type": "text/html; charset=utf-8"}
            route.fulfill(body=self.film["page"], headers=headers)

    def _connect(self, socket):
        self._socket = socket
        socket.send(self.film["opening"])
