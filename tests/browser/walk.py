"""A Mesa model in a file of the user, which can fail, be slow, or use random numbers of its own."""

import gzip
import json
import re
from base64 import b64decode
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from .visitor import STILL, WATCH, Visitor, serving

WALK = """import os, time
import mesa, numpy

class Walk(mesa.Model):
    def __init__(self, fault="", rng=None):
        super().__init__(rng=rng)
        self.fault, self.place, self.count = fault, 0.0, 0
        self.noise = numpy.random.default_rng() if fault == "unseeded" else self.rng
        self.datacollector = mesa.DataCollector({"place": "place"})
        self.datacollector.collect(self)

    def step(self):
        self.count += 1
        if self.fault == "step" and self.count == 4:
            raise ValueError("no way")
        if self.fault == "slow" and self.count > 3:
            time.sleep(0.1)
        self.place += os.urandom(1)[0] if self.fault == "outside" else self.noise.random()
        self.datacollector.collect(self)
"""


@contextmanager
def watching_walk(browser: Any, file: Path) -> Iterator[Visitor]:
    """Write the model to a file, serve it, and yield a visitor. Check that there were no console errors."""
    file.write_text(WALK)
    with serving((*WATCH, f"{file}:Walk")) as (address, _), closing(Visitor(browser, address)) as visitor:
        visitor.context.add_init_script(STILL)
        yield visitor
        assert not visitor.troubles, visitor.troubles


def read_film(page: bytes) -> dict[str, Any]:
    """Return the frames and the charts of a film."""
    (packed,) = re.findall(rb'const packed = "([^"]*)"', page)
    return dict(json.loads(gzip.decompress(b64decode(packed))))
