"""The conduct `language-model`, with scripted answers."""

import json
from typing import Any

import numpy as np
import pytest
from accord.agents.language.records import kept_in
from accord.agents.language.scripted import scripted_server
from accord.agents.language.speaker import InvalidAnswers
from accord.core.errors import InputError
from accord.models import Averaging, Market, models
from accord.models.market.supply_demand import Schedules
from accord.models.market.valuations.given import Given

pytestmark = pytest.mark.quick

CONDUCT = "language-model(model=scripted)"
RING: dict[str, Any] = {"network": "ring(n=6)", "traitors": 1, "max_steps": 4, "rng": 1}


@pytest.mark.parametrize(("said", "equal"), [(5, "stubborn(value=5)"), (None, "silent")])
def test_quotes_have_the_effect_of_the_conduct_that_says_the_same(said: float | None, equal: str) -> None:
    with kept_in({}), scripted_server(lambda _: json.dumps({"quotes": [said] * 2})) as server:
        model = Averaging(conduct=CONDUCT, **RING).run()
    assert np.array_equal(model.opinions, Averaging(conduct=equal, **RING).run().opinions)
    assert server.requests == 4  # one for each step, not for each listener
    assert "by the rule linear" in server.received[0]["messages"][0]["content"]


def test_invalid_quotes_are_not_replaced() -> None:
    with (
        kept_in({}),
        scripted_server(lambda _: '{"quotes": [5]}'),
        pytest.raises(InvalidAnswers, match="length 2"),
    ):
        Averaging(conduct=CONDUCT, **RING).run()


@pytest.mark.parametrize(("keep", "gain"), [(True, 5), (False, 0)])
def test_a_trader_claims_a_value_and_keeps_or_breaks_its_deal(keep: bool, gain: float) -> None:
    with kept_in({}), scripted_server(lambda _: json.dumps({"claims": [6], "keep": keep})) as server:
        row = (
            Market(
                valuation=Given(Schedules(values=((9,),), costs=((2,),), low=0, high=10)),
                institution="call-auction",
                trader="truthful",
                traitors=1,
                placement="first",
                conduct=CONDUCT,
                periods=1,
                rng=1,
            )
            .run()
            .outcome()
        )
    assert (row["traitor_gain"], row["breached"]) == (gain, not keep)  # the price is halfway from 2 to 6
    assert server.requests == 2
    assert "buy a unit at 4. Its true value is 9." in server.received[1]["messages"][1]["content"]


def test_other_models_and_joined_conducts_are_refused() -> None:
    having = {name for name, model in models.items() if "conduct" in model.Scenario.model_fields}
    cases = [(name, CONDUCT) for name in sorted(having - {"averaging", "market"})]
    for name, conduct in [*cases, ("market", f"{CONDUCT} + breach")]:
        with pytest.raises(InputError, match="needs a model that states its rules in words"):
            models[name].Scenario(traitors=1, conduct=conduct)
