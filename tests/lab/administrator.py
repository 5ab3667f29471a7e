"""An administrator who uses the pages of the lab in a browser."""

import re
import time
from collections.abc import Callable, Mapping, Sequence
from http import HTTPStatus
from typing import cast

from playwright.sync_api import Locator, Page, Response, expect
from playwright.sync_api import TimeoutError as TimedOut

from clusters.domain.actions.registry import ACTIONS
from clusters.domain.actions.submenus import PROPERTIES
from tests.support.browser.choosing import choose, opens_own_dialog

MAX_WAIT_MS = 60_000  # for any change of the cluster
MAX_FORECASTS = 4

# Records each new text of a row in the list.
RECORD_ROW = """name => {
  window.shown = [];
  const look = () => {
    const row = document.querySelector(`#rows > .row[data-name="${name}"]`);
    const text = row ? [...row.children].map(cell => cell.innerText.trim()).join(' | ') : 'gone';
    if (window.shown.at(-1) !== text) window.shown.push(text);
  };
  look();
  new MutationObserver(look).observe(document.body, {subtree: true, childList: true, characterData: true});
}"""


# Records the time at which a row begins or ceases to contain a text. The clock is the same as that of the test.
WAIT_FOR_TEXT = """([name, words, wanted, within]) => {
  window.moment = new Promise((found, lost) => {
    const look = () => {
      const row = document.querySelector(`#rows > .row[data-name="${name}"]`);
      if (row && row.innerText.includes(words) === wanted) found(Date.now());
    };
    new MutationObserver(look).observe(document.body, {subtree: true, childList: true, characterData: true});
    setTimeout(() => lost(new Error(`the row of ${name} did not change in time: ${words}`)), within);
  });
}"""


# Marks the form that is shown now, to recognize the one that replaces it.
MARK_FORM = "() => document.querySelector('#dialog > form')?.setAttribute('data-read', '')"
LABEL_WITHOUT_HINT = "box => box.nextSibling.textContent.trim()"


class Administrator:
    """A page of the signed-in administrator. Paths are relative to the cluster with this slug."""

    def __init__(self, page: Page, slug: str = "lab") -> None:
        self.page = page
        self._slug = slug
        self._submitted_at = time.monotonic()

    def signs_in(self, password: str) -> None:
        self.page.fill("input[name=username]", "admin")
        self.page.fill("input[name=password]", password)
        self.page.click("form button.primary")
        self.page.wait_for_url(re.compile(r"://[^/]+/$"))  # the page of signing in ends with a slash, too

    def opens(self, path: str) -> None:
        self.page.goto(f"/clusters/{self._slug}/{path}")

    def row(self, name: str) -> Locator:
        """Return the row of an object in the open list."""
        return self.page.locator(f'#rows > .row[data-name="{name}"]')

    def sees(self, name: str, *words: str) -> None:
        """Wait, without reloading the page, until the row of an object contains all these words. Print the duration."""
        self._sees(name, "".join(f"(?=.*{re.escape(word)})" for word in words), " ".join(words))

    def _sees(self, name: str, pattern: str, shown: str) -> None:
        began = time.monotonic()
        expect(self.row(name)).to_have_text(re.compile(pattern, re.DOTALL), timeout=MAX_WAIT_MS)
        self._prints_time(f"{name}: {shown} after {time.monotonic() - began:.1f} s")

    def _prints_time(self, what: str) -> None:
        """Print what is shown, and how long after the last click."""
        print(f"{what}, {time.monotonic() - self._submitted_at:.1f} s after the last click")

    def sees_no_row(self, name: str) -> None:
        """Wait, without reloading the page, until the open list does not contain the object."""
        self.page.mouse.move(0, 0)  # a list keeps removed rows while the pointer is in it
        expect(self.row(name)).to_have_count(0, timeout=MAX_WAIT_MS)
        self._prints_time(f"{name}: gone")

    def sees_on(self, path: str, *words: str) -> None:
        """Open a page, and wait until it contains all these words."""
        self.opens(path)
        for word in words:
            expect(self.page.locator("#main")).to_contain_text(word, timeout=MAX_WAIT_MS)
        self._prints_time(f"{path or 'the cluster'}: {words}")

    def no_longer_sees(self, *words: str) -> None:
        """Wait, without reloading the page, until it contains none of these words."""
        for word in words:
            expect(self.page.locator("#main")).not_to_contain_text(word, timeout=MAX_WAIT_MS)
        self._prints_time(f"no longer: {words}")

    def sees_running_on(self, role: str, nodes: Sequence[str]) -> None:
        """Wait until the open list shows that the role runs on one of these nodes."""
        self._sees(role, f"Running.*({'|'.join(nodes)})", f"runs on one of {nodes}")

    def records_row(self, name: str) -> None:
        """Record each text that the row of an object shows from now on."""
        self.row(name).wait_for(timeout=MAX_WAIT_MS)
        self.page.evaluate(RECORD_ROW, name)

    def recorded_texts(self) -> list[str]:
        """Return the recorded texts of the row in their order, with bars between its cells."""
        return cast(list[str], self.page.evaluate("window.shown"))

    def measures_delay(self, name: str, words: str, change: Callable[[], object], *, appears: bool = True) -> float:
        """Return the seconds from a change until the row shows the words, or no longer shows them (`appears=False`)."""
        self.page.evaluate(WAIT_FOR_TEXT, [name, words, appears, MAX_WAIT_MS])
        began = time.time()
        change()
        return float(self.page.evaluate("() => window.moment")) / 1000 - began

    def opens_dialog(self, path: str, name: str, action: str) -> None:
        """Open the dialog of an action for an object in a list or, without a name, for the object of the page."""
        self.opens(path)
        if name:
            self.row(name).click(timeout=MAX_WAIT_MS)
        submenu = ACTIONS[action].submenu if action in ACTIONS else None  # the screen is opened without a command
        if submenu is PROPERTIES:
            choose(self.page, action)
            return
        button = self.page.locator(f"#act-{action}" + (f", #act-{submenu.name}" if submenu else "")).first
        if button.get_attribute("data-act", timeout=MAX_WAIT_MS) != action:
            button.click(timeout=MAX_WAIT_MS)
            button = self.page.locator(f"#menu-item-{action}")
        try:
            button.click()
        except TimedOut:
            reason = button.get_attribute("aria-describedby")
            assert not reason, self.page.locator(f"#{reason}").inner_text()
            raise

    def runs_action(self, path: str, name: str, action: str, choice: str = "", **answers: str | Sequence[str]) -> None:
        """Run an action: select the choice in its dialog, if there is one, and fill in the other fields."""
        self.opens_dialog(path, name, action)
        self.confirms(choice, answers)

    def runs_resource_action(self, role: str, action: str, **answers: str | Sequence[str]) -> None:
        """Change a setting of the resource of a role, from its menu."""
        self.opens(f"roles/{role}?tab=resources")
        self.page.locator("#table [data-acts]").first.click(timeout=MAX_WAIT_MS)
        opens_own_dialog(self.page, self.page.locator(f"#menu-item-{PROPERTIES.name}"), action)
        self.confirms("", answers)

    def confirms(self, choice: str, answers: Mapping[str, str | Sequence[str]] | None = None) -> None:
        """Fill in the open dialog, and confirm it."""
        for field, answer in (answers or {}).items():
            self._fills_in(field, answer)
        if choice:
            exactly = self.page.locator(".choice-title", has_text=re.compile(f"^{re.escape(choice)}$"))
            self.page.locator("#ask :is(.choice, .node-choice)", has=exactly).click()
        refused = self.submits("#ask button.primary")
        assert not refused, refused

    def _fills_in(self, name: str, answer: str | Sequence[str]) -> None:
        """Fill in a field: for check boxes, `answer` contains the labels of those to check."""
        field = self.page.locator(f"#ask [name={name}]")
        field.first.wait_for()
        if not isinstance(answer, str):
            for box in field.all():
                box.set_checked(box.evaluate(LABEL_WITHOUT_HINT) in answer)
            expect(field.and_(self.page.locator(":checked"))).to_have_count(len(answer))
        elif field.evaluate("field => field.tagName") == "SELECT":
            label = re.compile(rf"^\s*{re.escape(answer)}( \(.+ free\))?\s*$")  # volumes show their free space
            option = field.locator("option", has_text=label)
            field.select_option(value=option.get_attribute("value") or "")
        else:
            field.fill(answer)

    def drains(self, node: str) -> None:
        """Drain a node after its forecast by the scheduler of Pacemaker is shown."""
        self.opens_dialog("nodes/?view=list", node, "pause-drain")
        expect(self.page.locator(".forecast-panel")).to_contain_text("Pacemaker's scheduler", timeout=MAX_WAIT_MS)
        expect(self.page.locator(".forecast-panel")).to_contain_text("one more node", timeout=MAX_WAIT_MS)
        refused = self.submits(".action-bar button.primary")
        assert not refused, refused
        expect(self.page.locator("#details")).to_contain_text("Paused, drained", timeout=MAX_WAIT_MS)

    def fences(self, node: str) -> None:
        self.runs_dangerous_action("nodes/?view=list", node, "fence")

    def runs_dangerous_action(self, path: str, name: str, action: str) -> None:
        """Run an action that needs the typed name."""
        self.opens_dialog(path, name, action)
        self.confirms_with_name(name)

    def confirms_with_name(self, name: str) -> None:
        """Type the name in the open dialog, and confirm. Repeat it if the forecast has changed in the meantime."""
        for _ in range(MAX_FORECASTS):
            # The forecast moves the button when it arrives.
            self.page.locator("#dialog").get_by_text("Getting the forecast").wait_for(
                state="hidden", timeout=MAX_WAIT_MS
            )
            self.page.fill("#ask [name=typed]", name)
            if not (refused := self.submits("#ask button.danger")):
                return
        raise AssertionError(refused)

    def submits(self, button: str) -> str:
        """Press a button that sends a form. Return the reason if the server refuses it, or ""."""
        self.page.evaluate(MARK_FORM)
        with self.page.expect_response(_is_done) as answered:
            self._submitted_at = time.monotonic()
            self.page.click(button)
        if answered.value.status == HTTPStatus.NO_CONTENT:
            return ""
        dialog = self.page.locator("#dialog[open]:has(> form:not([data-read]))")
        shown = dialog.locator("[role=alert]").or_(dialog.locator("#refused .dialog-body"))
        return shown.inner_text(timeout=MAX_WAIT_MS)

    def sees_result(self, name: str, action: str, *words: str) -> None:
        """Wait until the latest operation with this action on an object contains all these words."""
        self.opens("operations/")
        newest = self.page.locator("#rows > .row", has_text=name).filter(has_text=re.compile(action)).first
        pattern = "".join(f"(?=.*{re.escape(word)})" for word in words)
        expect(newest).to_have_text(re.compile(pattern, re.DOTALL | re.IGNORECASE), timeout=MAX_WAIT_MS)
        self._prints_time(f"{name}: {action} ended")

    def sees_cause(self, role: str, why: str) -> None:
        """Wait until the history of a role shows the cause of its last move."""
        self.opens(f"roles/{role}?tab=history")
        expect(self.page.locator("#history .history-answer")).to_contain_text(
            why, ignore_case=True, timeout=MAX_WAIT_MS
        )

    def sees_events(self, *words: str) -> None:
        """Reload the events of the cluster until they contain all these words. Open lists do not show new events."""
        until, shown = time.monotonic() + MAX_WAIT_MS / 1000, self._events()
        while missing := [word for word in words if word not in shown]:
            assert time.monotonic() < until, missing
            shown = self._events()

    def _events(self) -> str:
        """Return the events, newest first, with a line for each."""
        self.opens("events/")
        self.page.locator("#rows > .row").first.wait_for(timeout=MAX_WAIT_MS)
        return "\n".join(line.replace("\n", " ") for line in self.page.locator("#rows > .row").all_inner_texts())


def _is_done(response: Response) -> bool:
    """Whether this is the response to a sent form. The dialog itself has the same address, but another method."""
    return "/do/" in response.url and response.request.method == "POST"
