"""A single run names the limit that has ended it."""

from typing import Any

import pytest
from accord.analysis.runs.deal_results import build_tiles, describe_tiles
from accord.analysis.runs.honest_repeat import repeat_without_lies
from accord.analysis.runs.reached_limit import name_reached_limit
from accord.models import Averaging, Generals, Market, Negotiation, models

# `max_steps` is the number of blocks of a ledger. The other two models need at most two steps.
COMPLETE_AFTER_TWO_STEPS = ("ledgers", "deadlock", "legislature")


@pytest.mark.parametrize("name", list(models))
def test_every_model_names_a_typed_limit(name: str) -> None:
    model = models[name](max_steps=2, rng=1)
    assert name_reached_limit(model) == ""
    limit = "" if name in COMPLETE_AFTER_TWO_STEPS else "the limit of 2 steps"
    assert name_reached_limit(model.run()) == limit


def test_a_default_limit_is_named() -> None:
    model = Averaging(network="ring(n=100)", rule="trimmed-mean(f=0)", rng=1)
    assert name_reached_limit(model.run()) == "the limit of 1,000 steps"


@pytest.mark.parametrize("kind", [Averaging, Generals, Market, Negotiation])
def test_a_run_that_ends_by_itself_at_its_limit_was_not_cut(kind: Any) -> None:
    steps = kind(rng=1).run().clock
    assert name_reached_limit(kind(max_steps=steps, rng=1).run()) == ""


def test_the_comparison_names_a_limit_that_has_cut_only_the_run_without_lies() -> None:
    model = Negotiation(traitors=1, conduct="bluff(share=0.4)", rng=1).run()
    repeat = repeat_without_lies(model)
    assert repeat.limit == ""
    text = describe_tiles(model, build_tiles(model, repeat._replace(limit="the limit of 7 steps")))
    assert text.endswith("The run without lies stopped at the limit of 7 steps.")


def test_the_run_without_lies_has_its_own_limit() -> None:
    model = Market(traitors=2, conduct="breach", max_steps=2, rng=1).run()
    assert repeat_without_lies(model).limit == "the limit of 2 steps"
