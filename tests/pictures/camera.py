"""Saves what a page shows, as a still or a moving picture."""

import time
from io import BytesIO

from PIL import Image

from tests.support.source_code import ROOT

FOLDER = ROOT / "docs/screenshots"
FRAME_SECONDS = 0.8
SHOWN_MS = 200  # of each frame: the film is four times as fast as the console
MAX_SCENE_SECONDS = 180


def photograph(page, name):
    page.locator("#live").get_by_text("Connecting").wait_for(state="hidden")
    _picture(page).save(FOLDER / f"{name}.png", optimize=True)


class Film:
    def __init__(self, page):
        self._page, self._frames, self._durations = page, [], []

    def show(self, milliseconds=SHOWN_MS):
        """Add what the page shows now."""
        self._frames.append(_picture(self._page))
        self._durations.append(milliseconds)

    def record_until(self, has_ended):
        deadline = time.monotonic() + MAX_SCENE_SECONDS
        while not has_ended():
            began = time.monotonic()
            assert began < deadline, "the scene does not end"
            self.show()
            time.sleep(max(0, began + FRAME_SECONDS - time.monotonic()))

    def save(self, name):
        """All frames share their colours, so that the file contains only what changes between them."""
        samples = self._frames[::4]
        width, height = samples[0].size
        sheet = Image.new("RGB", (width, height * len(samples)))
        for place, frame in enumerate(samples):
            sheet.paste(frame, (0, place * height))
        colours = sheet.quantize(255, method=Image.Quantize.MAXCOVERAGE, kmeans=1)
        first, *others = (frame.quantize(palette=colours, dither=Image.Dither.NONE) for frame in self._frames)
        first.save(FOLDER / f"{name}.gif", save_all=True, append_images=others, duration=self._durations, loop=0)


def _picture(page):
    return Image.open(BytesIO(page.screenshot())).convert("RGB")
