"""A result repeats its runs on its own graph, although other sweeps have the same links."""

import shutil

import networkx as nx
import pandas as pd
import pytest
from accord import InputError, Result, sweep
from accord.analysis.runs.comparing import OtherRunError
from accord.analysis.runs.rebuilding import rebuild_model, rebuild_models, warn_of_changed_parts
from accord.analysis.runs.scenarios import described
from accord.core.errors import SettingWarning

LOW = [0.1, 0.1, 0.3, 0.2]
HIGH = [50.0, 60.0, 90.0, 70.0]


def build_path(values=(), attribute="x", name=""):
    graph = nx.path_graph(4)
    graph.name = name
    nx.set_node_attributes(graph, dict(enumerate(values)), attribute)
    return graph


def sweep_opinions(network, **options):
    return sweep("averaging", network=network, initial="attribute(name=x)", max_steps=2, seed=1, **options)


def rebuild_first(runs):
    return rebuild_model(runs.iloc[0].to_dict())


def test_each_row_finds_the_attributes_of_its_own_sweep():
    results = [sweep_opinions(build_path(values)) for values in (LOW, HIGH)]
    runs = pd.concat([result.runs for result in results])
    assert [model.opinions.tolist() for model in rebuild_models(runs)] == [LOW, HIGH]


def test_a_graph_inside_a_wrapper_has_the_attributes_of_its_own_sweep():
    results = [sweep_opinions([{"name": "shuffled", "of": build_path(values)}]) for values in (LOW, HIGH)]
    assert [sorted(rebuild_first(result.runs).opinions) for result in results] == [sorted(LOW), sorted(HIGH)]


@pytest.mark.heavy
def test_a_plot_shows_the_opinions_of_its_own_sweep():
    first, _second = (sweep_opinions(build_path(values)) for values in (LOW, HIGH))
    assert first.plot(figure="trajectories").axes[0].dataLim.intervaly.tolist() == pytest.approx([0.1, 0.3])


def test_an_opened_folder_replays_its_own_graph(tmp_path):
    expected = sweep_opinions(build_path(LOW), out=tmp_path).replay(0).opinions.tolist()
    opened = Result.open(tmp_path)
    assert opened.replay(0).opinions.tolist() == expected
    _second = sweep_opinions(build_path(HIGH))
    assert opened.replay(0).opinions.tolist() == expected


def test_positions_count_as_attributes():
    layouts = [[[x, 0.0] for x in values] for values in (LOW, HIGH)]
    first, _second = (
        sweep("averaging", network=build_path(layout, "pos"), max_steps=2) for layout in layouts
    )
    assert rebuild_first(first.runs).network.positions.tolist() == layouts[0]


def test_a_graph_without_attributes_needs_no_folder_and_borrows_none():
    one, other = (sweep("averaging", network=build_path(), max_steps=2, seed=1) for _ in range(2))
    assert "results_folder" not in one.runs
    pd.testing.assert_frame_equal(one.runs.drop(columns="seconds"), other.runs.drop(columns="seconds"))

    _later = sweep_opinions(build_path(HIGH))
    assert not rebuild_first(one.runs).network.attributes


def test_a_table_of_parties_needs_no_folder():
    people = pd.DataFrame({"name": list("ABCD"), "x": LOW})
    assert "results_folder" not in sweep_opinions("complete", parties=people).runs


def test_rows_warn_if_their_folder_is_gone(tmp_path):
    runs = sweep_opinions(build_path(LOW), out=tmp_path / "first").runs
    _second = sweep_opinions(build_path(HIGH))
    shutil.rmtree(tmp_path / "first")
    with pytest.warns(SettingWarning, match="comes from another folder"), pytest.raises(OtherRunError):
        rebuild_first(runs)


def test_a_result_warns_if_its_folder_has_been_overwritten(tmp_path):
    first = sweep_opinions(build_path(LOW), out=tmp_path / "out")
    warn_of_changed_parts(first)
    sweep_opinions(build_path(HIGH), out=tmp_path / "out", overwrite=True)
    with pytest.warns(SettingWarning, match="give each sweep its own folder"):
        warn_of_changed_parts(first)


def test_graphs_of_one_sweep_that_differ_only_in_attributes_are_not_confused_silently():
    named = sweep_opinions([build_path(LOW, name="low"), build_path(HIGH, name="high")])
    with pytest.warns(SettingWarning, match="make one sweep for each graph"), pytest.raises(OtherRunError):
        rebuild_first(named.runs)

    unnamed = sweep_opinions([build_path(LOW), build_path(HIGH)])
    with pytest.raises(InputError, match="make one sweep for each graph"):
        rebuild_first(unnamed.runs)


def test_a_dotted_setting_reverses_a_graph_only_once():
    graph = nx.DiGraph([(0, 1), (1, 2), (2, 3), (3, 0), (0, 2)])
    result = sweep("averaging", {"network": [graph], "network.reverse": [True, False]}, max_steps=2)
    for runs in (result.runs, described(result.runs)):
        arcs = [set(model.network.to_networkx(ids=True).edges) for model in rebuild_models(runs)]
        assert arcs == [set(graph.reverse().edges), set(graph.edges)]
