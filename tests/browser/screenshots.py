"""Take the screenshots of the manual again: python -m tests.browser.screenshots [FOLDER [NAME ...]]."""

import sys
from pathlib import Path

from accord.analysis.browser.scenes import named

from .visitor import Visitor, browsing, serving

PICTURES = {  # by file name: the page, and the title of the only view to show, if any
    "browser-price-ledger": (str(named("true-and-false-price").side.address.at(3)), ""),
    "browser-averaging": (str(named("one-stubborn-family").side.address.at(50)), ""),
    "browser-market": (str(named("broken-deals").side.address.at(named("broken-deals").step)), ""),
    "browser-generals": (str(named("three-generals").side.address.at(6)), ""),
    "browser-sender": (str(named("two-faced-sender").side.address.at(0)), ""),
    "browser-disks": ("/?model=disks&keys=1000&traitors=2&conduct=stale&step=36", "Merkle proof"),
    "haggling": (str(named("bluffing-neighbours").side.address.at(12)), "Who deals with whom"),
}
MOST = 300_000  # largest size of a picture in bytes


def main(folder: Path, names: list[str]) -> None:
    """Take the pictures with some names, or else all, in the light theme."""
    with serving() as (address, _), browsing() as browser:
        for name in names or PICTURES:
            path, view = PICTURES[name]
            visitor = Visitor(browser, address, (1366, 768), color_scheme="light")
            visitor.open(path)
            visitor.page.mouse.move(0, 0)
            visitor.page.evaluate("() => document.fonts.ready")
            picture = folder / f"{name}.png"
            visitor.page.wait_for_timeout(3000)  # the slider gets the length of the run
            shown = visitor.page.locator(".accord-view", has_text=view) if view else visitor.page
            shown.screenshot(path=picture, animations="disabled")
            assert not visitor.troubles, visitor.troubles
            assert picture.stat().st_size < MOST, f"{picture} has {picture.stat().st_size:,} bytes"
            visitor.close()


if __name__ == "__main__":
    main(Path(sys.argv[1] if len(sys.argv) > 1 else "docs/figures"), sys.argv[2:])
