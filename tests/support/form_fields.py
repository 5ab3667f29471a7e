"""Reads a form as a browser does."""

from html.parser import HTMLParser


class Fields(HTMLParser):
    """The values that a browser would send for an unchanged form."""

    def __init__(self, page: str) -> None:
        super().__init__()
        self.values: dict[str, list[str]] = {}
        self._select = self._textarea = ""
        self._disabled: list[bool] = []
        self.feed(page)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        found = {name: value or "" for name, value in attrs}
        name = "" if "disabled" in found or any(self._disabled) else found.get("name", "")
        is_box = found.get("type") in ("checkbox", "radio")
        if tag == "fieldset":
            self._disabled.append("disabled" in found)
        elif tag == "input" and name and (not is_box or "checked" in found):
            self.values.setdefault(name, []).append(found.get("value", "on" if is_box else ""))
        elif tag == "select":
            self._select = name
        elif tag == "option" and self._select and ("selected" in found or self._select not in self.values):
            self.values[self._select] = [found["value"]]
        elif tag == "textarea" and name:
            self._textarea = name
            self.values[name] = [""]

    def handle_endtag(self, tag: str) -> None:
        self._textarea = ""
        if tag == "fieldset":
            self._disabled.pop()

    def handle_data(self, data: str) -> None:
        if self._textarea:
            self.values[self._textarea] = [data.removeprefix("\n")]
