import pytest
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.run_plots.diagrams.answers import answers
from accord.models.catalogue import models


def texts(name: str, step: int) -> list[str]:
    address = named(name).side.address.at(step)
    sketch = answers(Playback(models[address.model], address).model)
    return [text.text for text in sketch.texts if text.colour]


def test_a_read_that_misses_a_confirmed_write_is_wrong() -> None:
    assert texts("lost-disk", 40) == ["writes 1", "reads ?"]
    assert texts("lost-disk", 53) == ["writes 1", "reads 0 (wrong)"]


@pytest.mark.parametrize(("name", "wrong"), [("read-one-liar", 3), ("old-news", 4), ("majority-alive", 0)])
def test_all_wrong_reads_are_marked(name: str, wrong: int) -> None:
    assert sum("wrong" in each for each in texts(name, 99)) == wrong
