"""Bounded confidence among 10,000 parties with 10 neighbours each, compared with NDlib.

A step of either program computes as many updates as there are parties. NDlib's `HKModel` keeps only the last of them,
but each one counts here. Its `AlgorithmicBiasModel` without a bias is the model of Deffuant et al.
"""

from collections.abc import Iterator
from functools import partial
from importlib.metadata import version
from typing import Any

import networkx as nx
from accord.models import Averaging
from ndlib.models import ModelConfig, opinions

from ._turns import Work, compare_times

PARTIES, STEPS, EPSILON = 10_000, 50, 0.2
CASES = (
    (f"hegselmann-krause(epsilon={EPSILON})", opinions.HKModel, {}),
    (f"deffuant(epsilon={EPSILON}, meetings={PARTIES})", opinions.AlgorithmicBiasModel, {"gamma": 0.0}),
)


def measure() -> Iterator[str]:
    graph = nx.random_regular_graph(10, PARTIES, seed=1)
    for rule, peer_class, parameters in CASES:
        scenario = Averaging.Scenario(network=graph, rule=rule, max_steps=STEPS)
        create_model = partial(Averaging, scenario, rng=1)
        ours = Work(Averaging.run, create_model, units=create_model().run().clock)
        peer = _start_peer(peer_class(graph), epsilon=EPSILON, **parameters)
        yield compare_times(f"a step of {rule}, against NDlib {version('ndlib')}", ours, Work(peer.iteration))


def _start_peer(model: Any, **parameters: float) -> Any:
    settings = ModelConfig.Configuration()
    for parameter, value in parameters.items():
        settings.add_model_parameter(parameter, value)
    model.set_initial_status(settings)
    model.iteration()  # the first iteration only returns the initial opinions
    return model
