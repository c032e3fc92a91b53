"""Write `python311.pickle.xz`, as accord 0.15.0 did on Python 3.11. Never write it again with newer code."""

import lzma
import pickle
import sys
from pathlib import Path

import accord
import cloudpickle
import mesa
from accord.models import Averaging
from accord.models.catalogue import models
from accord.models.mesa_model import MesaModel

from .own_classes import Bank, Follower, Town, count_agents, read_id


def pickle_stages(model, dumps=pickle.dumps):
    stages = {"new": dumps(model)}
    model.step()
    stages["running"] = dumps(model)
    stages["finished"] = dumps(model.run())
    return stages | {"steps": model.steps, "outcome": model.outcome()}


def pickle_built_in_model(kind):
    traitors = {"traitors": 1} if "traitors" in kind.Scenario.model_fields else {}
    return pickle_stages(kind(**traitors, max_steps=3, rng=2))


def pickle_own_agents():
    model = Averaging(network="ring(n=5)", rule=Follower, traitors=1, max_steps=3, rng=2)
    assert model.grid
    model.datacollector = mesa.DataCollector({"agents": count_agents}, {"id": read_id})
    model.datacollector.collect(model)
    return pickle_stages(model)


def pickle_society():
    town = Town(network="ring(n=5)", traitors=1, conduct="random", rng=2)
    town.step()
    stored = {"running": pickle.dumps(town), "agents": pickle.dumps(town.agents)}
    town.step()
    return stored | {"beliefs": [agent.belief for agent in town.at], "order": town.agents.get("unique_id")}


def pickle_wrapped_model():
    for name, module in sys.modules.items():  # cloudpickle would store the paths of these files
        if name.startswith(("pydantic", "mesa")):
            vars(module).pop("__file__", None)
    model = MesaModel.of(Bank)(max_steps=3, record=["steps", "trajectories"], rng=2)
    return pickle_stages(model, cloudpickle.dumps) | {"parties": model.recorded().parties}


def pickle_result():
    result = accord.sweep("market", {"traitors": [0, 2], "periods": 1}, seed=1, workers=1)
    return {"result": pickle.dumps(result), "efficiency": result.runs["efficiency"].tolist()}


if __name__ == "__main__":
    assert (accord.__version__, mesa.__version__, sys.version_info[:2]) == ("0.15.0", "3.3.1", (3, 11))
    stored = {name: pickle_built_in_model(kind) for name, kind in models.items()}
    stored["own-agents"] = pickle_own_agents()
    stored = {"models": stored, "society": pickle_society(), "sweep": pickle_result()}
    stored["wrapped"] = pickle_wrapped_model()
    Path(__file__).with_name("python311.pickle.xz").write_bytes(lzma.compress(pickle.dumps(stored)))
