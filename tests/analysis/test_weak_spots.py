"""With ``placement="weak-spots"``, `Result.tolerance` finds the places at which a topology fails."""

from itertools import combinations

import accord
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.agents.mechanisms import quorum
from accord.analysis.tolerance.rows import _choose_example
from accord.models import PriceLedger
from accord.models.catalogue import models
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = [pytest.mark.quick, pytest.mark.usefixtures("few_replicates")]

WORDS = {"conduct": "byzantine", "placement": "weak-spots"}
PLACES = ("random", "cut", "around")


def sweep(model="price-ledger", replicates=3, **factors):
    return accord.sweep(model, **WORDS | factors, replicates=replicates, seed=1)


def read_text(table):
    return " ".join(repr(table).split())


@pytest.fixture(scope="module")
def cube():
    return sweep(mechanism="merkle", network="hypercube(d=5)", traitors=[4, 5])


@pytest.mark.slow
def test_five_traitors_cut_a_cube_of_five_dimensions(cube):
    table = cube.tolerance()
    assert table.columns[-1] == "placement"
    assert table[["tolerated", "placement"]].to_numpy().tolist() == [[4, "cut"]]
    assert repr(table).splitlines()[1].endswith("cut")
    assert cube.replay(table["run"][0]).outcome()["true_share"] < 1
    assert "too high" not in read_text(table)


def test_the_first_note_says_that_random_traitors_miss_the_cut(cube):
    table = cube.select(placement="random").tolerance()
    assert table["tolerated"].tolist() == [5]
    assert "placement" not in table.columns
    assert repr(table).splitlines()[2].startswith("These numbers can be far too high")
    assert 'placement="weak-spots"' in read_text(table)


@pytest.mark.heavy_except("price-ledger-6-factors0-safe-2")
@pytest.mark.slow
@pytest.mark.parametrize(
    ("model", "side", "factors", "column", "expected"),
    [
        ("price-ledger", 6, {"mechanism": "quorum(size=3)"}, "safe", 2),
        ("averaging", 10, {"rule": "w-msr(f=2)", "max_steps": 30}, "safe", 2),
        ("generals", 4, {"protocol": "dolev-strong", "initial": "bits(p=1)"}, "tolerated", 3),
    ],
)
def test_known_bounds_on_a_torus(model, side, factors, column, expected):
    result = sweep(
        model, network=f"torus(rows={side}, columns={side})", traitors=[expected, expected + 1], **factors
    )
    assert result.tolerance()[column].tolist() == [expected]


@pytest.mark.heavy
@pytest.mark.parametrize(("p", "expected"), [(0, [0, 1, 3]), (0.3, [0, 0, 1])])
def test_rewiring_weakens_a_lattice(p, expected):
    mechanisms = ["averaging", "quorum", "merkle"]
    network = f"watts-strogatz(n=16, k=4, p={p})"
    result = sweep(network=network, mechanism=mechanisms, traitors=range(max(expected) + 2), pairs=1)
    assert result.tolerance()["tolerated"].tolist() == expected


@pytest.mark.heavy
@settings(max_examples=12, deadline=None)
@given(st.integers(0, 10_000), st.booleans(), st.sets(st.integers(0, 6), min_size=2, max_size=4))
def test_merkle_proofs_tolerate_as_many_traitors_as_at_all_placements(seed, directed, witnesses):
    graph = nx.gnp_random_graph(7, 0.45, seed=seed, directed=directed)
    nx.add_path(graph, [*range(7), 0] if directed else range(7))
    common = {"network": graph, "mechanism": "merkle", "pairs": 1}

    def is_withstood(nodes):
        traitors = {"traitors": len(nodes), "placement": f"given(nodes={list(nodes)})", "conduct": "silent"}
        model = PriceLedger(**common, **traitors, witnesses=sorted(witnesses), rng=1)
        return model.run().verdict.termination == "held"

    fatal = next(count for count in range(1, 5) if not all(map(is_withstood, combinations(graph, count))))
    result = sweep(replicates=1, **common, witnesses=[sorted(witnesses)], traitors=range(fatal + 1))
    assert result.tolerance()["tolerated"].tolist() == [fatal - 1]


@pytest.mark.parametrize(
    ("model", "network", "placement", "untried"),
    [
        ("averaging", "complete(n=5)", "random", ""),
        ("averaging", "erdos-renyi(n=5, p=1, directed=true)", "random", ""),
        ("averaging", "ring(n=5)", ["worst", "cut"], "some weak spots"),
        ("generals", "ring(n=5)", ["spare-witnesses(of=cut)", "around"], ""),
        ("price-ledger", "complete(n=5)", "random", "the witnesses"),
        ("price-ledger", "complete(n=5)", "witnesses", ""),
    ],
)
def test_a_complete_network_has_no_weak_spot_but_its_witnesses(model, network, placement, untried):
    text = read_text(
        sweep(model, 1, network=network, placement=placement, traitors=1, conduct="silent").tolerance()
    )
    assert ("too high" in text) == bool(untried)
    assert (f"because {untried} were not tried" in text) == bool(untried)


def test_the_witnesses_are_blamed_before_a_cut():
    table = sweep(
        replicates=1, network="complete(n=20)", mechanism="merkle", witnesses=2, traitors=2
    ).tolerance()
    assert table["placement"].tolist() == ["witnesses"]


@pytest.mark.parametrize(
    ("failures", "expected"),
    [(["agreement", "validity"], 1), (["agreement", "unfinished"], 0), (["unfinished", "limit"], 0)],
)
def test_a_milder_failure_at_the_witnesses_does_not_hide_that_of_a_cut(failures, expected):
    verdicts = pd.DataFrame(
        {"failure": failures, "rank": [0, 1], "safe": np.isin(failures, ["unfinished", "limit"])}
    )
    assert _choose_example(pd.DataFrame({"placement": ["cut", "witnesses"]}), verdicts) == expected


def test_the_plain_table_has_the_types_of_numpy(cube):
    frame = cube.tolerance().to_pandas()
    assert type(frame) is pd.DataFrame
    numbers = frame[["tolerated", "safe", "proven"]].to_numpy()
    np.testing.assert_array_equal(numbers, np.array([[4, 5, np.nan]]), strict=True)


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")
@pytest.mark.parametrize(
    "name", [name for name in models if "placement" in models[name].Scenario.model_fields]
)
def test_the_word_works_in_every_model_with_placements(name):
    count = "biased" if name == "biased-averaging" else "traitors"
    result = accord.sweep(name, {count: 1, "placement": "weak-spots"}, max_steps=3)
    further = dict.fromkeys(["generals", "servers", "registers", "treaty", "disks"], ("first",))
    further["price-ledger"] = ("witnesses",)
    assert result.factors["placement"] == PLACES + further.get(name, ())
    assert set(result.runs["status"]) == {"ok"}


def test_select_accepts_both_words():
    factors = {"conduct": ["byzantine", "stubborn"], "placement": ["last", "weak-spots", "cut"]}
    result = sweep("averaging", 1, traitors=1, max_steps=2, **factors)
    runs = result.select(**WORDS).runs
    assert (len(result.runs), len(runs)) == (24, 15)
    assert set(runs["placement"]) == set(PLACES)
    with pytest.raises(accord.InputError, match="did you mean 'weak-spots'"):
        result.select(placement="weak_spots")


@pytest.mark.slow
@pytest.mark.parametrize(("factor", "typo"), [("conduct", "byzantin"), ("placement", "weak_spots")])
def test_the_words_are_explained_and_suggested(factor, typo):
    word = WORDS[factor]
    for name in (word, typo, f"{factor}:{word}"):
        assert f'{factor}="{word}" stands for' in accord.show(name)
    with pytest.raises(accord.InputError, match=f"closest.*{word}"):
        accord.show(word.replace("t", "dd"))
    with pytest.raises(accord.InputError, match=f"did you mean '{word}'"):
        sweep(traitors=1, **{factor: typo})


def test_the_word_is_refused_where_one_placement_is_needed():
    with pytest.raises(accord.InputError, match="choose among random, cut, around, witnesses"):
        PriceLedger(traitors=1, placement="weak-spots")
    with pytest.raises(accord.InputError, match="write placement in"):
        sweep(traitors=1, where="placement == 'weak-spots'")


def test_the_advice_keeps_the_placement_around_the_word():
    levels = [f"spare-witnesses(of={place})" for place in ("random", "cut", "around", "witnesses")]
    with pytest.raises(accord.InputError) as refusal:
        sweep(traitors=1, placement="spare-witnesses(of=weak-spots)")
    assert f"placement={levels}" in str(refusal.value)
    assert set(sweep("price-ledger", 1, traitors=1, placement=levels).runs["traitor_witnesses"]) == {0}


@pytest.mark.slow
def test_no_caution_advises_a_weaker_placement():
    factors = {
        "protocol": "dolev-strong",
        "network": "ring(n=6)",
        "initial": "bits(p=0)",
        "conduct": "silent",
    }
    for placement in ("random", "weak-spots"):
        advice = " ".join(sweep("generals", **factors, traitors=2, placement=placement).cautions)
        assert "did not test validity" in advice
        assert ("placement=" in advice) == (placement == "random")


class Quorum(quorum.Quorum):
    """A user's mechanism with the label of the built-in one."""


@pytest.mark.parametrize(
    ("changes", "is_warned"),
    [
        ({}, True),
        ({"placement": "spare-witnesses(of=cut)", "mechanism": "quorum(size=3)"}, True),
        ({"traitors": [3]}, False),
        ({"traitors": [3, 12]}, False),  # twelve traitors cut a server off
        ({"network": "complete(n=32)"}, False),
        ({"mechanism": "merkle"}, False),
        ({"mechanism": Quorum}, False),
        ({"mechanism": Quorum(size=3)}, False),
        ({"placement": "random"}, False),
    ],
)
def test_a_tolerated_number_beyond_the_search_for_stalls_can_be_too_high(changes, is_warned):
    usual = {"network": "circulant(n=32, offsets=[1, 2, 3, 4, 5, 6])", "witnesses": 20, "pairs": 1}
    attacks = {"traitors": [3, 4, 5], "conduct": "silent", "placement": "cut"}
    table = sweep(replicates=1, **usual | attacks | changes).tolerance()
    assert ("too many sets" in read_text(table)) == is_warned
    assert ("a tolerance of 4 or more can be too high" in " ".join(table.latex().split())) == is_warned


@pytest.mark.slow
def test_the_numbers_of_local_can_be_too_high():
    placements = ["weak-spots", "local(most=2)"]
    result = sweep(replicates=1, conduct="silent", pairs=1, traitors=[1], placement=placements)
    warning = "does not seek the worst places within its bound, so its numbers can be too high"
    assert warning in read_text(result.select(placement="local(most=2)").tolerance())
    assert warning in read_text(result.tolerance("true_share > 0.9"))
    assert warning not in read_text(result.tolerance())  # this row includes the weak spots
