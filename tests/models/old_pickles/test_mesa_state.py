"""Pickles of older versions of Mesa continue. accord 0.15.0 wrote the stored ones on Python 3.11."""

import gc
import lzma
import pickle
from inspect import isfunction
from pathlib import Path

import accord
import mesa
import numpy as np
import pytest
from accord.models import Averaging
from accord.models.mesa_model import MesaModel

STORED = pickle.loads(lzma.decompress(Path(__file__).with_name("python311.pickle.xz").read_bytes()))
STAGES = ("new", "running", "finished")


def assert_outcome(model, stored):
    assert (model.clock, model.steps, model.time) == (stored["steps"],) * 3
    outcome = model.outcome()
    for column, value in stored["outcome"].items():
        expected = pytest.approx(value, nan_ok=True) if isinstance(value, float) else value
        assert outcome[column] == expected, column


@pytest.mark.parametrize("name", STORED["models"])
def test_a_model_continues_to_its_outcome(name):
    stored = STORED["models"][name]
    for stage in STAGES:
        assert_outcome(pickle.loads(stored[stage]).run(), stored)


@pytest.mark.parametrize("name", ["market", "price-ledger", "own-agents"])
def test_a_model_can_be_pickled_again_and_run_by_time(name):
    stored = STORED["models"][name]
    model = pickle.loads(pickle.dumps(pickle.loads(stored["running"])))
    model.run_for(0.5)
    assert (model.steps, model.time) == (1, 1.5)
    model.run_until(100)
    assert_outcome(model, stored)


def test_the_states_of_threads_and_processes_have_their_new_name():
    locks = pickle.loads(STORED["models"]["locks"]["finished"])
    assert not hasattr(locks, "states")
    assert locks.party_states == type(locks)(locks.scenario, rng=locks.seed).run().party_states
    deadlock = pickle.loads(STORED["models"]["deadlock"]["finished"])
    assert deadlock.party_states == type(deadlock)(deadlock.scenario, rng=deadlock.seed).run().party_states


def test_a_model_keeps_its_fast_path_and_refuses_a_step_after_its_end():
    assert pickle.loads(STORED["models"]["market"]["new"]).can_skip_steps
    model = pickle.loads(STORED["models"]["market"]["finished"])
    with pytest.raises(accord.InputError, match="cannot continue"):
        model.step()
    assert model.time == model.clock


def test_a_collector_keeps_its_data_and_their_times():
    model = pickle.loads(STORED["models"]["own-agents"]["running"])
    model.datacollector.collect(model)
    assert model.datacollector._collection_steps == [0, 1]
    assert model.datacollector.get_agent_vars_dataframe()["id"].tolist() == [1, 2, 3, 4, 5] * 2
    assert len(model.grid.agents) == 5


def test_a_society_continues_in_the_order_of_its_agents():
    stored = STORED["society"]
    town = pickle.loads(stored["running"])
    town.run_for(1)
    assert (town.steps, town.time, town.scenario.model) == (2, 2, town)
    assert [agent.belief for agent in town.at] == pytest.approx(stored["beliefs"])
    assert town.agents.get("unique_id") == stored["order"]


def test_a_society_keeps_a_new_agent_alive_also_in_the_users_attribute():
    town = pickle.loads(STORED["society"]["running"])
    mesa.Agent(town)
    gc.collect(0)
    assert town.everybody.get("unique_id")[-1] == town.agents_by_type[mesa.Agent].get("unique_id")[-1] == 5


def test_a_pickle_can_begin_at_the_agents():
    agents = pickle.loads(STORED["society"]["agents"])
    town = next(iter(agents)).model
    town.step()
    assert (town.time, sorted(agents.get("unique_id"))) == (2, [0, 1, 2, 3, 4])


@pytest.mark.parametrize("stage", STAGES)
def test_a_wrapped_model_continues_with_its_times_and_ids(stage):
    stored = STORED["wrapped"]
    model = pickle.loads(stored[stage])
    # The classes and functions of the pickle have the bytecode of Python 3.11, which must never run.
    assert type(model) is MesaModel.of(model.mesa_class)
    assert type(model.scenario) is model.Scenario
    assert not any(map(isfunction, model.mesa_model.datacollector.agent_reporters.values()))

    record = model.run().recorded()
    assert_outcome(model, stored)
    assert record.steps["time"].tolist() == [1, 2, 3, 4]  # the warm-up took one step
    for column, values in stored["parties"].items():
        np.testing.assert_allclose(record.parties[column], values, err_msg=column)
    assert mesa.Agent(model.mesa_model).unique_id == 7


def test_a_result_can_be_summarised():
    result = pickle.loads(STORED["sweep"]["result"])
    assert result.runs["efficiency"].tolist() == STORED["sweep"]["efficiency"]
    assert "efficiency" in str(result.summary())


def restore_model_without_events(kind, **attributes):
    """Return a model after two steps, whose state had no events, but some other attributes."""
    model = kind(network="ring(n=4)", rng=1)
    model.run_for(2)
    later = {"_time", "_event_list", "_event_generators", "_default_schedule", "_simulator", "_scenario"}
    state = {name: value for name, value in vars(model).items() if name not in later}
    vars(model).clear()
    model.__setstate__(state | {"_agents": dict.fromkeys(state["_all_agents"])} | attributes)
    return model


def test_the_users_own_time_and_scenario_can_still_be_read():
    town = restore_model_without_events(accord.Society, time="noon", scenario="drought")
    assert (town.time, town.scenario) == ("noon", "drought")


def test_a_time_of_mesa_that_missed_skipped_steps_is_corrected():
    model = restore_model_without_events(Averaging, time=1.0, _simulator=None)
    model.step()
    assert (model.steps, model.time) == (3, 3)


def test_a_list_of_events_gets_its_count_of_cancelled_ones():
    model = Averaging(rng=1)
    model.schedule_event(model.step, at=0.5)._canceled = True
    del model._event_list._n_canceled
    twin = pickle.loads(pickle.dumps(model))
    assert len(twin._event_list) == 1
    assert twin.run().recorded() == Averaging(rng=1).run().recorded()
