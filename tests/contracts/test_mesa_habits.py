"""In every model, a habit of Mesa's users works, or accord names the way that works. See `docs/mesa.md`."""

import re
from importlib import import_module
from typing import Any

import mesa
import pytest
from accord.agents.party.base import Party
from accord.agents.traitor import Traitor
from accord.core.errors import InputError, NoEffectWarning
from accord.models.catalogue import models
from accord.models.seeds import Seed

pytestmark = pytest.mark.parametrize("name", models)

SMALL: dict[str, dict[str, Any]] = {
    "negotiation": {"conduct": "bluff"},
    "sampling": {"voters": 40},
    "shards": {"nodes": 40},
    "swarm": {"robots": 8},
}
ADVICE = {
    "averaging": "rule=Stepping",
    "generals": "protocol=Stepping",
    "market": "Trader",
    "negotiation": "Tactic",
    "vectors": "Rule",
}


def made(name: str, **methods: Any) -> Any:
    """Return a short run of a model, with a traitor if it can have one. With methods, return one of a subclass."""
    kind = type("Mine", (models[name],), methods) if methods else models[name]
    traitors = {"traitors": 1} if "traitors" in kind.Scenario.model_fields else {}
    return kind(rng=1, max_steps=3, **traitors, **SMALL.get(name, {}))


class Stepping(Party):
    calls = 0

    def step(self) -> None:
        self.calls += 1


def stepping(model: Any) -> None:
    Stepping(model, 0)


def test_a_step_that_nobody_calls_is_named(name: str) -> None:
    with pytest.warns(
        NoEffectWarning, match=rf"does not call Stepping\.step; .*{ADVICE.get(name, '')}"
    ) as told:
        made(name, parties=stepping).run()
    [message] = [str(each.message) for each in told]
    for module, base in re.findall(r"from ([\w.]+)\.(\w+)", message):
        assert hasattr(import_module(module), base)


def test_a_step_that_the_model_calls_works(name: str) -> None:
    def advance(model: Any) -> None:
        models[name].advance(model)
        model.agents.shuffle_do("step")

    model = made(name, parties=stepping, advance=advance).run()
    assert model.party(0).calls == model.clock > 0


@pytest.mark.parametrize("method", ["advance", "step"])
def test_no_fast_path_skips_a_method_of_the_user(name: str, method: str) -> None:
    calls = []

    def counted(model: Any) -> None:
        getattr(models[name], method)(model)
        calls.append(model.clock)

    model = made(name, **{method: counted}).run()
    assert len(calls) == model.clock == model.steps
    calls.clear()
    seeds = [Seed(1, 0), Seed(1, 1)]
    assert model.run_columns(model.scenario, seeds, ()) is None
    records = model.run_many(model.scenario, seeds, ())
    assert len(calls) == sum(record.run["steps"] for record in records)

    calls.clear()
    model = made(name)
    original = getattr(model, method)
    setattr(model, method, lambda: (original(), calls.append(model.clock)))
    assert model.run().clock == len(calls)


def test_fast_paths_count_their_steps(name: str) -> None:
    model = made(name)
    assert model.can_skip_steps
    assert model.run().steps == model.clock == model.time


def test_every_party_knows_whether_it_is_a_traitor(name: str) -> None:
    model = made(name)
    traitors = model.agents.select(lambda agent: agent.is_traitor)
    assert traitors.get("node") == list(getattr(model, "traitors", ()))
    assert set(model.agents.select(agent_type=Traitor)) <= set(traitors)


def test_a_shuffle_changes_no_neighbours(name: str) -> None:
    model = made(name)
    parties = list(model.agents)
    model.agents.shuffle(inplace=True)
    for node, party in enumerate(parties):
        assert model.party(node) is party
        assert party.neighbours == [parties[each] for each in model.neighbours(node)]


def test_parties_neither_leave_nor_join_nor_step(name: str) -> None:
    model = made(name)
    with pytest.raises(InputError, match="cannot leave the run"):
        model.remove_all_agents()
    parties = list(model.agents)
    with pytest.raises(InputError, match="cannot leave the run"):
        parties[-1].remove()
    with pytest.raises(InputError, match=rf"cannot join the run.*For its step, .*{ADVICE.get(name, '')}"):
        Stepping(model, len(parties))
    for method in ("step", "advance"):
        with pytest.raises(InputError, match=r"call model\.step\(\)"):
            model.agents.shuffle_do(method)
    assert list(model.agents) == parties


def test_other_agents_can_come_and_go(name: str) -> None:
    model = made(name)
    observer = mesa.Agent(model)
    assert model.agents.get("unique_id") == list(range(1, observer.unique_id + 1))
    observer.remove()
    assert observer not in model.agents


def test_a_data_collector_of_the_user_works(name: str) -> None:
    def setup(model: Any) -> None:
        models[name].setup(model)
        model.datacollector = mesa.DataCollector({"clock": "clock"}, {"lies": "is_traitor"})

    def advance(model: Any) -> None:
        models[name].advance(model)
        model.datacollector.collect(model)

    model = made(name, setup=setup, advance=advance).run()
    assert model.datacollector.model_vars == {"clock": list(range(1, model.clock + 1))}
    assert len(model.datacollector.get_agent_vars_dataframe()) == model.clock * len(model.agents)

    model = made(name)
    model.datacollector = mesa.DataCollector({"clock": "clock"})
    with pytest.warns(NoEffectWarning, match="your DataCollector has no data"):
        model.run()


def test_the_data_collector_has_the_parties(name: str) -> None:
    model = made(name).run()
    frame = model.datacollector.get_agent_vars_dataframe()
    assert frame.index.names == ["Step", "AgentID"]
    assert frame.xs(model.clock, level="Step").index.unique().tolist() == model.agents.get("unique_id")
