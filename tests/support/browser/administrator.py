"""An administrator who uses the console in a browser, and counts the clicks."""

import re
import time
import uuid
from urllib.error import HTTPError

from playwright.sync_api import Locator, Page, expect

from clusters.domain.actions.registry import ACTIONS
from tests.support.console_process import Visitor

MAX_WAIT_SECONDS = 300
RETRY_SECONDS = 0.2


class Administrator:
    """Counts each mouse click and each completed field as one click. Moving the mouse does not count."""

    def __init__(self, page: Page, visitor: Visitor) -> None:
        self.page, self._visitor, self.clicks = page, visitor, 0

    def begins_at(self, path: str) -> None:
        """Open the page where the task begins."""
        self.page.goto(path)
        self.clicks = 0

    def clicks_on(self, what: str | Locator, right: bool = False) -> None:
        self._first(what).click(button="right" if right else "left")
        self.clicks += 1

    def enters(self, what: str | Locator, text: str) -> None:
        self._first(what).fill(text)
        self.clicks += 1

    def selects(self, what: str, value: str) -> None:
        self._first(what).select_option(value)
        self.clicks += 1

    def presses(self, name: str) -> None:
        """Press the button or follow the link with this text."""
        self.clicks_on(self.page.get_by_role("button", name=name).or_(self.page.get_by_role("link", name=name)))

    def opens_menu_of(self, name: str) -> None:
        self.clicks_on(self.row(name), right=True)

    def chooses(self, name: str) -> None:
        """Choose an item of the open menu."""
        self.clicks_on(self.menu_item(name))

    def uses(self, action: str) -> None:
        """Choose an action in the actions pane, or in one of its submenus."""
        submenu = ACTIONS[action].submenu if action in ACTIONS else None
        if submenu:
            self.clicks_on(f"#act-{submenu.name}")
        self.clicks_on(f"#menu-item-{action}" if submenu else f"#act-{action}")

    def filters(self, text: str) -> None:
        self.enters("#list input[data-filter]", text)
        expect(self.page).to_have_url(re.compile(rf"\bq={text}\b"))

    def confirms(self) -> None:
        self.clicks_on("#ask .dialog-footer .btn:not([data-close], [data-undo-all])")
        expect(self.page.locator("#dialog")).to_be_hidden()

    def sees(self, text: str, where: str = "#main", within_seconds: int | None = None) -> None:
        timeout = within_seconds and 1000 * within_seconds
        expect(self.page.locator(where).first).to_contain_text(text, timeout=timeout)

    def row(self, name: str) -> Locator:
        return self.page.locator("#rows > .row", has_text=name)

    def menu_item(self, name: str) -> Locator:
        return self.page.get_by_role("menuitem", name=re.compile(f"^{name}")).first

    def has_requested(self, cluster: str, action: str, kind: str, key: str, **answers: str) -> None:
        """Request something before the task begins, as soon as other operations on the same object have ended."""
        answers = {"reason": "test", "typed": key, "token": uuid.uuid4().hex} | answers
        until = time.monotonic() + MAX_WAIT_SECONDS
        while True:
            try:
                self._visitor.confirm(f"/clusters/{cluster}/do/{action}?kind={kind}", key=key, **answers)
            except HTTPError as refusal:
                if time.monotonic() > until:
                    raise
                refusal.close()
                time.sleep(RETRY_SECONDS)
            else:
                return

    def _first(self, what: str | Locator) -> Locator:
        found = (self.page.locator(what) if isinstance(what, str) else what).first
        # After a link was followed, buttons can be visible before the scripts of the new page have run.
        found.wait_for(state="attached")
        self.page.wait_for_load_state()
        return found
