"""Summaries, tables and captions say if a factor changes a default that can affect the runs."""

import accord
import pytest
from accord.models import Market
from pydantic import model_validator

SUMMARY = "Unless set, shouts follows tax. Here, shouts is 3000 or 1200."
CAPTION = "Changing the tax per unit also changes the limit on quotes per period (3,000 or 1,200)."


class Taxed(Market):
    """A tax brings fewer shouts."""

    class Scenario(Market.Scenario):
        @model_validator(mode="after")
        def _choose_shouts(self):
            self._set_default("shouts", 1200 if self.tax else 3000)
            return self


def flatten(shown):
    return " ".join(str(shown).split())


@pytest.fixture(scope="module")
def taxed():
    return accord.sweep(
        Taxed,
        tax=[0, 0.1],
        periods=1,
        trader="truthful",
        institution=["continuous-double-auction", "call-auction"],
    )


def test_the_summary_has_a_note_with_the_values(taxed):
    assert flatten(taxed.summary()).endswith(SUMMARY)
    assert not taxed.cautions


def test_the_note_of_a_table_and_the_caption_of_a_plot_have_it_in_words(taxed):
    assert CAPTION in flatten(taxed.latex("efficiency").partition("Note.")[2])
    assert CAPTION in taxed.plot().caption


@pytest.mark.parametrize("selection", [{"institution": "call-auction"}, {"tax": 0.1}])
def test_an_idle_or_constant_default_has_no_note(taxed, selection):
    shown = taxed.select(**selection)
    assert "Unless set" not in flatten(shown.summary())
    assert "Changing" not in shown.latex("efficiency")


def test_a_typed_value_has_no_note():
    assert "Unless set" not in flatten(accord.sweep(Taxed, tax=[0, 0.1], periods=1, shouts=3000).summary())


def test_named_traitors_have_no_default_placement():
    result = accord.sweep("negotiation", conduct=["{0: bluff}", "{1: bluff}"])
    assert "Unless set" not in flatten(result.summary())
