"""Makes invisible characters in names visible, because two names could look the same with them."""

from unicodedata import category

INVISIBLE = frozenset({"Cc", "Cf", "Co", "Cs", "Zl", "Zp"})
"""Unicode categories: control, format, private use, surrogates, separators of lines and paragraphs."""


def legible(text: str) -> str:
    """Return the text with invisible characters written as "[U+202E]"."""
    if text.isprintable():
        return text
    return "".join(f"[U+{ord(letter):04X}]" if category(letter) in INVISIBLE else letter for letter in text)


class Named:
    """Base of items with a name. The id is not changed."""

    __slots__ = ()

    def __post_init__(self) -> None:
        """Replace invisible characters in the name."""
        name: str = getattr(self, "name", "")
        if not name.isprintable():
            object.__setattr__(self, "name", legible(name))
