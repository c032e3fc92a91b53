import numpy as np
import pytest
from accord.core.compiled import is_fast
from accord.models.networks.formats import lines, numbering
from accord.models.networks.formats.lines import names_in_lines

from .test_lines import IRREGULAR

pytestmark = pytest.mark.skipif(not is_fast(), reason="numba is not installed")


def both(monkeypatch: pytest.MonkeyPatch, function, *arguments):
    """Return the results of a function with numpy and with compiled loops."""
    for module in (lines, numbering):
        monkeypatch.setattr(module, "is_worthwhile", lambda *_: False)
    plain = function(*arguments)
    for module in (lines, numbering):
        monkeypatch.setattr(module, "is_worthwhile", lambda *_: True)
    return plain, function(*arguments)


def test_names_are_the_same(monkeypatch: pytest.MonkeyPatch) -> None:
    for text in ("\n\nAda Zoë\nBob 12345678\nabcdefghi Ada", f"a b\n{'c' * 64} {'d' * 17}\n"):
        plain, compiled = both(monkeypatch, names_in_lines, text, " ", 8)
        assert np.array_equal(plain, compiled)
    for text in IRREGULAR.values():
        assert both(monkeypatch, names_in_lines, text, " ", 8) == (None, None)


@pytest.mark.parametrize("rows", [1, 2])
@pytest.mark.parametrize("largest", [5, 10**6])
def test_numbers_are_the_same(monkeypatch: pytest.MonkeyPatch, rows: int, largest: int) -> None:
    words = np.random.default_rng(1).integers(1, largest, size=(rows, 3000), dtype=np.uint64)
    monkeypatch.setattr("accord.models.networks.formats.loops._BITS", 4)  # the table must grow
    for plain, compiled in zip(*both(monkeypatch, numbering._distinct, words), strict=True):
        assert np.array_equal(plain, compiled)


def test_different_names_with_equal_keys(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(numbering, "_FACTORS", np.zeros((8, 1), dtype=np.uint64))
    words = np.array([[1, 1, 2, 1], [3, 4, 3, 3]], dtype=np.uint64)
    plain, compiled = both(monkeypatch, numbering._distinct, words)
    assert plain[0].tolist() == compiled[0].tolist() == [0, 1, 2, 0]
