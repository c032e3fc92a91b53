"""What `accord list` and `accord show` tell, in Python."""

from pathlib import Path

import accord
import pytest
from accord.core.errors import InputError


def test_texts_are_shown_with_their_lines() -> None:
    listed = accord.catalogue("lock")
    assert repr(listed) == listed
    assert "ticket " in listed
    assert listed._repr_html_().startswith("<pre>")
    assert "Ignore the f most extreme neighbours" in accord.show("w-msr")


def test_a_mesa_model_shows_its_parameters_and_reporters() -> None:
    text = accord.show("mesa.examples:BoltzmannWealth")
    assert "  n: int, default 100" in text
    assert "Model reporters (columns of the frames runs and steps)\n  Gini" in text
    assert "Agent reporters (columns of the frame parties)\n  Wealth" in text


def test_a_mesa_model_without_defaults_shows_its_parameters(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("mine.py").write_text(
        "import mesa\n\nclass Mine(mesa.Model):\n    def __init__(self, size, seed=None):\n"
        "        super().__init__(rng=seed)\n"
    )
    text = accord.show("mine.py:Mine")
    assert "  size:" in text
    assert "The reporters are not known" in text


def test_unknown_names_get_suggestions() -> None:
    with pytest.raises(InputError, match="closest name is w-msr"):
        accord.show("w-msrr")


def test_the_class_of_a_mesa_model_is_explained() -> None:
    from mesa.examples import BoltzmannWealth

    assert "Gini" in accord.show(BoltzmannWealth)


def test_a_class_of_agents_is_not_taken_for_a_model():
    assert str(accord.show("Negotiator")).startswith("accord.Negotiator (base class of your own agents)")
    assert str(accord.show("negotiators")).startswith("negotiation (model)")
