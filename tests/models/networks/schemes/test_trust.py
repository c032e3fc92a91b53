from pathlib import Path

import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.analysis.theory.influence import social_influence
from accord.core.errors import InputError
from accord.experiments import Result, sweep
from accord.models import Averaging
from accord.models.networks.network import Network
from accord.models.networks.schemes import schemes
from scipy.io import mmwrite
from scipy.sparse import csr_array, save_npz

TRUST = [[0, 0.5, 0.5], [1, 0, 0], [0, 1, 0]]
OLD_AND_YOUNG = [[0.5, 0.5], [0.25, 0.75]]


@pytest.mark.parametrize(
    ("trust", "initial", "limit"),
    [
        (OLD_AND_YOUNG, [3, 0], 1),
        (OLD_AND_YOUNG, [0, 3], 2),
        (TRUST, [5, 0, 0], 2),
        (TRUST, [0, 5, 0], 2),
        (TRUST, [0, 0, 5], 1),
    ],
)
@pytest.mark.parametrize("form", [list, np.array, csr_array])
def test_parties_reach_the_known_limit(trust: list, initial: list, limit: float, form: type) -> None:
    model = Averaging(weights=form(trust), initial=np.array(initial), tolerance=1e-9, rng=1).run()
    assert model.outcome()["value"] == pytest.approx(limit, abs=1e-8)
    assert model.network.directed


def test_a_trust_matrix_comes_from_a_file(tmp_path: Path) -> None:
    matrix = csr_array(TRUST)
    (tmp_path / "commas.csv").write_text("0,0.5,0.5\n1,0,0\n0,1,0\n")
    (tmp_path / "spaces.txt").write_text("0 0.5 0.5\n1 0 0\n0 1 0\n")
    mmwrite(tmp_path / "market.mtx", matrix)
    save_npz(tmp_path / "sparse.npz", matrix)
    np.save(tmp_path / "dense.npy", matrix.toarray())
    for file in tmp_path.iterdir():
        scenario = Averaging.Scenario(weights=str(file))
        assert scenario.weights.given.entries.toarray().tolist() == TRUST
        assert scenario.weights.canonical()["path"] == str(file)


def test_without_a_matrix_the_network_gives_the_weights() -> None:
    graph = nx.DiGraph()
    graph.add_weighted_edges_from([("a", "b", 2), ("a", "c", 1), ("b", "c", 3)])
    assert Averaging(network=graph, weights="trust", rng=1).matrix.toarray().tolist() == [
        [1, 0, 0],
        [1, 0, 0],
        [0.25, 0.75, 0],
    ]


def test_the_average_is_promised_only_for_balanced_weights() -> None:
    balanced = Averaging(weights=[[0.5, 0.5], [0.5, 0.5]], rng=1).run()
    assert balanced.verdict["average"].status == "held"
    assert Averaging(weights=OLD_AND_YOUNG, rng=1).run().verdict["average"].status == "inconclusive"


def test_small_matrices_have_a_text_form() -> None:
    scheme = schemes.choose(OLD_AND_YOUNG)
    assert str(scheme) == "trust(values=[[0.5, 0.5], [0.25, 0.75]])"
    assert schemes.choose(str(scheme)) == schemes.choose(scheme.canonical()) == scheme


@pytest.mark.parametrize(
    ("parameters", "told"),
    [
        ({"weights": [[1, 1], [0, 1]]}, "row 0 sums to 2, but each row must sum to one"),
        ({"weights": [[np.nan, 1], [0, 1]]}, "row 0 sums to nan"),
        ({"weights": [[1, 0]]}, r"must be square, but this one has the shape \(1, 2\)"),
        ({"weights": TRUST, "network": "karate"}, "has 3 rows, but karate has 34 nodes"),
        (
            {"weights": [[0.5, 0, 0.5], [0, 1, 0], [0, 0, 1]], "network": "path(n=3)"},
            r"entry \(0, 2\) is 0.5, but in path\(n=3\) 0 does not hear 2",
        ),
        ({"weights": [[1.5, -0.5], [0, 1]], "rule": "w-msr"}, "a negative weight has no meaning for it"),
        ({"weights": "trust(values=abc)"}, "'abc' is not a trust matrix"),
    ],
)
def test_bad_matrices(parameters: dict, told: str) -> None:
    with pytest.raises(InputError, match=told):
        Averaging(**parameters)


def test_another_matrix_brings_its_own_network() -> None:
    scenario = Averaging.Scenario(weights=TRUST)
    assert scenario.but(weights=OLD_AND_YOUNG).network.build().n == 2


NAMED = pd.DataFrame([[0.9, 0.1], [0.2, 0.8]], index=["ann", "zoe"], columns=["ann", "zoe"])


@pytest.mark.parametrize("weights", [NAMED, NAMED[["zoe", "ann"]], NAMED.reset_index(drop=True)])
def test_names_of_a_data_frame_are_matched(weights: pd.DataFrame) -> None:
    model = Averaging(network=[("zoe", "ann")], weights=weights, rng=1)
    assert model.matrix.toarray().tolist() == [[0.8, 0.2], [0.1, 0.9]]
    assert Averaging(weights=weights).network.labels == ("ann", "zoe")


def test_names_of_a_file_are_matched(tmp_path: Path) -> None:
    NAMED.to_csv(tmp_path / "trust.csv")
    model = Averaging(network=[("zoe", "ann")], weights=str(tmp_path / "trust.csv"), rng=1)
    assert model.matrix.toarray().tolist() == [[0.8, 0.2], [0.1, 0.9]]


def test_names_in_a_data_frame_that_do_not_fit_are_refused() -> None:
    with pytest.raises(InputError, match="the rows and the columns of the trust matrix have different names"):
        Averaging(weights=NAMED.rename(index={"ann": "bob"}))
    with pytest.raises(InputError, match="different names"):
        Averaging(network=[("zoe", "bob")], weights=NAMED)
    with pytest.raises(InputError, match=r"has names, but the nodes of .* have none"):
        Averaging(network="gnm(n=2, m=1)", weights=NAMED)


def test_a_sweep_with_names_can_be_replayed(tmp_path: Path) -> None:
    result = sweep(
        "averaging", {"network": [[("zoe", "ann")]], "weights": [NAMED], "initial": [[3, 0]]}, out=tmp_path
    )
    # the left eigenvector of the matrix gives 2/3 of the influence to Ann, who has 0, and 1/3 to Zoe, who has 3
    assert result.runs["value"][0] == pytest.approx(1, abs=1e-5)
    assert Result.open(tmp_path).replay(0).outcome()["value"] == result.runs["value"][0]


@pytest.mark.parametrize("scheme", ["uniform", "trust"])
def test_links_of_parties_to_themselves_have_the_weight_of_their_own_opinions(scheme: str) -> None:
    trust, opinions = np.array([[0.5, 0.5, 0], [0.2, 0.3, 0.5], [0.6, 0, 0.4]]), [0, 1, 0.3]
    hearers, speakers = np.nonzero(trust)
    links = Network.from_edges(3, speakers, hearers, trust[hearers, speakers], directed=True)
    found = Averaging(network=links, weights=scheme, initial=opinions).run().outcome()["value"]
    assert found == pytest.approx(social_influence(trust) @ opinions, abs=1e-5)
