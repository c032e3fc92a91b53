"""If a model refuses a user's class, the advice works in this model."""

import re
from functools import cache
from pydoc import locate
from typing import Any

import accord
import mesa
import pytest
from accord.core import agent_classes
from accord.core.fields import list_entry_names
from accord.models.catalogue import models


def own(base: Any, method: str = "step") -> Any:
    """Return a user's class. A class of agents has one method."""
    methods = {method: lambda self: None} if issubclass(base, mesa.Agent) else {}
    return type("Mine", (base,), {"__module__": "__main__", **methods})


CLASSES = [
    *map(own, (accord.Negotiator, accord.agents.Buyer, accord.Server, accord.Traitor, mesa.Agent)),
    own(accord.agents.Dealer, "name_price"),
    own(accord.Negotiator, "answer_offer"),
    own(accord.Traitor, "honours"),
    own(accord.agents.bargaining.tactics.tactics["micro"]),
    own(accord.agents.market.traders.traders["truthful"]),
    own(accord.agents.opinions.rules.rules["median"]),
]
# Each refusal tries the class in all models. The answer depends only on the class, so the cases share it.
find_uses_once = cache(agent_classes.find_uses)


@pytest.mark.parametrize("name", models)
def test_the_advice_names_a_parameter_that_accepts_the_class(
    name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(agent_classes, "find_uses", find_uses_once)
    scenario = models[name].Scenario
    fields = scenario.model_fields
    usual = {"rule", "protocol", "conduct", "tactic", "trader"} - fields.keys()
    for parameter in [*usual, *(field for field, info in fields.items() if list_entry_names(info))]:
        for kind in CLASSES:
            try:
                scenario(**{parameter: kind})
                continue
            except accord.InputError as error:
                told = str(error)
            if found := re.search(r"write (\w+)=", told):
                scenario(**{found[1]: kind})
            if found := re.search(r"(\w+): \w+ is a [^;]*; derive a class from ([\w.]+)", told):
                base: Any = locate(found[2])
                assert fields[found[1]].annotation in (base, base | None), told
            assert " works as " not in told
            assert "give it as" not in told


def test_a_sweep_gives_the_same_advice() -> None:
    for parameter in ("tactic", "rule"):
        with pytest.raises(accord.InputError, match=r"derive a class from accord\.agents\.Tactic"):
            accord.sweep("negotiation", {parameter: CLASSES[0]})


def test_a_class_in_the_right_place_does_not_hide_another_error() -> None:
    with pytest.raises(accord.InputError, match="max_steps=-1"):
        accord.models.Averaging(rule=CLASSES[0], max_steps=-1)
