"""Means that cover different runs have a caution, but only where they are shown."""

import accord
import mesa
import pytest


class Firm(mesa.Model):
    """The hurdle changes no firm, but only which ones report a profit."""

    def __init__(self, hurdle=0.0, rng=None):
        super().__init__(rng=rng)
        quality = self.random.random()
        reporters = {"profit": lambda _: quality if quality > hurdle else None, "quality": lambda _: quality}
        self.datacollector = mesa.DataCollector(reporters)

    def step(self):
        self.datacollector.collect(self)


@pytest.fixture(scope="module")
def firms():
    return accord.sweep(Firm, {"hurdle": [0.0, 0.2, 0.7], "max_steps": 1}, replicates=20, seed=1, workers=1)


@pytest.mark.parametrize(
    ("name", "against", "is_selected"),
    [
        ("profit", None, True),
        ("quality", None, False),
        ("profit", {"hurdle": 0.0}, True),
        ("profit", {"hurdle": 0.7}, False),
    ],
)
def test_selection(firms, name, against, is_selected):
    assert ("selection" in repr(firms.summary(name, against=against))) == is_selected
    assert ("selection" in firms.latex(name, against=against)) == is_selected
    assert not firms.cautions
