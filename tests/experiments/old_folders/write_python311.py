"""Write `released_0150_python311.tar.xz`, as accord 0.15.0 did on Python 3.11. Never write it again with newer code."""

import sys
import tarfile
from contextlib import chdir
from pathlib import Path
from tempfile import TemporaryDirectory

import accord
from accord.agents.language import scripted_server
from accord.experiments import write_run
from accord.models import Generals

ARCHIVE = Path(__file__).resolve().with_name("released_0150_python311.tar.xz")
FARM = """import mesa


class Farm(mesa.Model):
    def __init__(self, rain=1, rng=None):
        super().__init__(rng=rng)
        self.rain = rain
        self.crop = 0
        self.datacollector = mesa.DataCollector({"crop": "crop"})
        self.datacollector.collect(self)

    def step(self):
        self.crop += self.rain * self.random.randrange(10)
        self.datacollector.collect(self)
"""


def write_data():
    market = {"traitors": [0, 2], "periods": 1}
    accord.sweep("market", market, seed=1, workers=1, out="market")
    accord.bundle("market")

    Path("farm.py").write_text(FARM, encoding="utf-8")
    farm = {"rain": [1, 2], "max_steps": 3}
    accord.sweep("farm.py:Farm", farm, seed=1, workers=1, part="1/2", out="parts")
    accord.merge("unfinished", ["parts/part-1-of-2"])

    talk = {"domain": "flat", "tactic": "language-model(model=scripted)", "deadline": 4}
    with scripted_server():
        accord.sweep("negotiation", talk, seed=1, workers=1, out="talk")

    write_run(Generals(traitors=1, rng=1).run(), "run.json")


if __name__ == "__main__":
    assert (accord.__version__, sys.version_info[:2]) == ("0.15.0", (3, 11))
    with TemporaryDirectory() as folder, chdir(folder), tarfile.open(ARCHIVE, "w:xz") as archive:
        write_data()
        for name in ("market", "market.zip", "farm.py", "unfinished", "talk", "run.json"):
            archive.add(name)
