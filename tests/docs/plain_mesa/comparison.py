"""What the comparisons of accord with the plain Mesa models in docs/examples/plain_mesa/ share.

The number of a *case* seeds the choice of a network and of settings. accord runs the case first. A subclass of the
plain model then repeats it, with `draw_` methods that return the random inputs of accord's run.
"""

import sys
from importlib.util import module_from_spec, spec_from_file_location
from pathlib import Path
from typing import NamedTuple

import accord
import networkx as nx
import numpy as np
import pytest

PLAIN_MODELS = Path(__file__).resolve().parents[3] / "docs" / "examples" / "plain_mesa"

QUICK_CASES = range(75)
FURTHER_CASES = range(75, 250)
CASE_RANGES = [
    pytest.param(QUICK_CASES, id="quick"),
    pytest.param(FURTHER_CASES, id="further", marks=pytest.mark.heavy),
]

# Random settings are sometimes pointless, such as a quorum that no server can reach.
IGNORE_SETTING_WARNINGS = pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")


class Run(NamedTuple):
    """A run of accord: its settings as keywords of the plain model, its random inputs, and its results."""

    settings: dict
    inputs: dict
    results: dict


def load_plain_model(name, fault=None):
    """Return a fresh module of a plain model. A fault is a piece of its source and the replacement."""
    path = PLAIN_MODELS / f"{name}.py"
    source = path.read_text(encoding="utf-8")
    if fault is not None:
        correct, faulty = fault
        assert source.count(correct) == 1
        source = source.replace(correct, faulty)

    module = module_from_spec(spec_from_file_location(f"plain_{name}", path))
    with pytest.MonkeyPatch.context() as patch:
        patch.setitem(sys.modules, module.__name__, module)  # a dataclass looks up its module
        exec(compile(source, path, "exec"), vars(module))
    return module


def draw_network(random, max_nodes):
    """Return a connected scale-free, random, small-world or geometric graph, with shuffled node numbers."""
    n = random.randint(5, max_nodes)
    generators = [
        lambda: nx.barabasi_albert_graph(n, random.randint(1, 3), seed=random),
        lambda: nx.gnp_random_graph(n, random.uniform(0.2, 0.8), seed=random),
        lambda: nx.watts_strogatz_graph(n, 4, 0.3, seed=random),
        lambda: nx.random_geometric_graph(n, 0.5, seed=random),
    ]
    while True:
        links = random.choice(generators)().edges
        numbers = random.sample(range(n), n)
        graph = nx.empty_graph(n)
        graph.add_edges_from((numbers[one], numbers[other]) for one, other in links)
        if nx.is_connected(graph) and not nx.is_regular(graph):
            return graph


def draw_cheating(random):
    """Return the keywords `bluff` and `breach` of a plain model."""
    bluff = random.choice([0, 0.1, 0.2, 0.4, 0.75])
    return {"bluff": bluff, "breach": bluff == 0 or random.random() < 0.25}


def name_cheating(settings):
    """Return accord's conduct for the keywords `bluff` and `breach`."""
    conducts = []
    if settings["bluff"]:
        conducts.append(f"bluff(share={settings['bluff']})")
    if settings["breach"]:
        conducts.append("breach")
    return " + ".join(conducts)


def find_traitors(model):
    return [agent.node for agent in model.agents if agent.is_traitor]


def read_columns(model, parameters, case):
    """Return the outcome and the verdict of a run. Some come from a sweep, which can simulate in batches."""
    if case % 25 == 0:
        return accord.sweep(type(model), parameters, seed=case, replicates=4, workers=1, record=()).runs.iloc[
            0
        ]
    return model.outcome() | {name: judgement.status for name, judgement in model.verdict.items()}


def average_gains(agents, traitors):
    """Return accord's columns of mean gains for the agents of a plain model."""
    honest_gains = [agent.gain for agent in agents if agent.node not in traitors]
    traitor_gains = [agent.gain for agent in agents if agent.node in traitors]
    return {"honest_gain": np.mean(honest_gains or np.nan), "traitor_gain": np.mean(traitor_gains or np.nan)}


def compare_runs(cases, run_accord, repeat_run, plain):
    """Assert that the module `plain` repeats all results of each case, up to rounding errors."""
    for case in cases:
        run = run_accord(case)
        try:
            results = repeat_run(plain, run)
            assert results.keys() == run.results.keys()
            for name, result in results.items():
                actual = np.array(result, dtype=float)
                expected = np.array(run.results[name], dtype=float)
                assert actual.shape == expected.shape, f"{name}: {result} and {run.results[name]}"
                np.testing.assert_allclose(actual, expected, rtol=1e-9, atol=1e-9, err_msg=name)
        except AssertionError as error:
            raise AssertionError(f"case {case} differs from accord: {run.settings}") from error
