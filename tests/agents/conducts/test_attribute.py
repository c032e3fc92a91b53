"""Conducts from an attribute of the nodes."""

from typing import Any

import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models import Averaging, Exchange, Generals, Swarm
from accord.models.seeds import Seed

from ...stepping import run_by_steps

pytestmark = pytest.mark.quick


def given(*conducts: str | None) -> dict[str, Any]:
    table = pd.DataFrame({"name": [*"abcdefg"][: len(conducts)], "conduct": conducts})
    return {"parties": table, "conduct": "attribute(name=conduct)"}


def test_each_traitor_has_its_own_conduct_and_nobody_counts_them() -> None:
    model = Averaging(**given("stubborn(value=7)", None, "Honest", "stubborn(value=-2)"), rng=1)
    model.step()
    assert (model.scenario.traitors, model.traitors.tolist()) == (2, [0, 3])
    assert (model.quotes(0), model.quotes(3)) == ({1: 7, 2: 7}, {1: -2, 2: -2})


@pytest.mark.slow
def test_batches_equal_single_runs() -> None:
    scenario = Averaging.Scenario(
        **given("random", "", "", "silent", "", "drift"), rule="median", max_steps=20
    )
    seeds = [Seed(1, replicate) for replicate in range(4)]
    single = [run_by_steps(Averaging(scenario, rng=seed)).recorded().run for seed in seeds]
    assert repr([each.run for each in Averaging.run_many(scenario, seeds)]) == repr(single)


@pytest.mark.parametrize(
    ("kind", "conduct"), [(Averaging, "random"), (Generals, "equivocating"), (Exchange, "misreport")]
)
def test_one_conduct_gives_the_run_of_the_usual_parameters(kind: Any, conduct: str) -> None:
    settings = given(conduct, "", "", "")
    usual = {**settings, "conduct": conduct, "traitors": 1, "placement": "first"}
    one, other = (kind(**each, max_steps=20, rng=1).run().recorded().run for each in (settings, usual))
    assert repr(one) == repr(other)


def test_traitors_that_send_messages_have_their_own_machines() -> None:
    setup = Generals(**given("silent", "equivocating", *[""] * 5), rng=1).party_setup
    modules = [type(each).__module__.rpartition(".")[2] for each in setup.machines()[:2]]
    assert modules == ["silent", "twins"]  # an equivocating party runs two copies


@pytest.mark.parametrize(
    ("kind", "settings", "message"),
    [
        (Averaging, given("sillent", "", ""), "party 'a'.*did you mean 'silent'"),
        (Averaging, given("breach", "", ""), "quotes no opinions"),
        (Averaging, {**given("silent", "", ""), "placement": "last"}, "omit placement"),
        (Averaging, {**given("silent", "", "", ""), "traitors": 2}, "marks 1 of the parties"),
        (Generals, given("adaptive", "", "", ""), "chooses the traitors itself"),
        (Exchange, given("breach", "forging", ""), "makes no deals"),
        (Swarm, {"conduct": "attribute(name=conduct)"}, "cannot differ between parties"),
    ],
)
def test_refusals(kind: Any, settings: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        kind(**settings)
