"""Pairs a screen and causes an outage. Colours are read from pictures, which stay in the folder of the test."""

from uuid import uuid4

from PIL import Image

from tests.server.other_browsers.browser import wait_until

RED = (0xFF, 0x83, 0x57)  # --crit-solid
WHITE = (0xE5, 0xE9, 0xEE)  # --ink


def pair(screen, administrator, wall, folder):
    code = wait_until(lambda: screen.text(".code"), "a code")  # read once: a late answer of the console hides it
    assert not screen.text(".old-browser")
    wait_until(lambda: _share(screen, ".code", WHITE, folder / "pairing.png") > 0.1, "a large code")
    administrator.post("/walls/approve/", code=code, wall=wall, name=wall)
    screen.wait_for("#wall-age", "Live")
    assert not screen.text(".old-browser")


def check_outage(screen, administrator, cluster, folder):
    screen.wait_for("#wall-drawing .role.running")
    assert _share(screen, "body", RED, folder / "calm.png") == 0
    screen.evaluate("window.isSamePage = true")
    administrator.confirm(f"/clusters/{cluster}/do/break-volume?kind=disk", key="CSV01", token=uuid4().hex)
    picture = folder / "outage.png"
    screen.wait_for("#wall-answer.down h1", "down")
    wait_until(lambda: _share(screen, "#wall-answer", RED, picture) > 0.5, "a red answer")
    screen.wait_for(".role.down")
    wait_until(lambda: _share(screen, ".role.down", RED, picture) > 0.5, "a red tile")
    assert screen.evaluate("document.querySelector('h1').offsetHeight / innerHeight") > 0.1
    assert screen.evaluate("window.isSamePage")


def _share(screen, selector, colour, path):
    """Return the share of an element's pixels that have this colour."""
    box = screen.evaluate(f"document.querySelector('{selector}')?.getBoundingClientRect().toJSON()")
    if not box or not box["width"]:
        return 0
    screen.save_picture(path)
    with Image.open(path) as picture:
        part = picture.convert("RGB").crop([box[side] for side in ("left", "top", "right", "bottom")])
    pixels = part.width * part.height
    return sum(count for count, found in part.getcolors(pixels) if found == colour) / pixels
