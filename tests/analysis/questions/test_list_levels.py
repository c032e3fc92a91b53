"""In a search, as in a sweep, a list within a list is one level."""

import accord
import pytest

pytest.importorskip("optuna")

SIZES = {"budget": 2, "replicates": 2, "checks": 2}


def read_levels(folder, factor):
    sweeps = [accord.Result(manifest.parent) for manifest in folder.rglob("manifest.json")]
    return {level for sweep in sweeps for level in sweep.runs[factor]}


@pytest.mark.parametrize("witnesses", [[3], pytest.param([1, 2, 4], marks=pytest.mark.heavy)])
def test_all_runs_of_an_attack_have_the_listed_witnesses(witnesses, tmp_path):
    factors = {"network": "ring(n=6)", "pairs": 1, "mechanism": "quorum(size=1)", "witnesses": [witnesses]}
    factors |= {"traitors": 1, "conduct": ["silent", "misreport"]}
    accord.attack("price-ledger", factors, "true_share", smallest=True, out=tmp_path, **SIZES)
    assert read_levels(tmp_path, "witnesses") == {str(witnesses)}


@pytest.mark.heavy
@pytest.mark.parametrize("menu", [None, ["honest", "bluff"]])
def test_lies_and_best_replies_have_the_listed_discounts(menu, tmp_path):
    factors = {"domain": "trade(value=80, cost=30)", "domain.discount": [[0.99, 0.9]], "deadline": 6}
    accord.incentives("negotiation", {**factors, "conduct": "bluff"}, menu=menu, out=tmp_path, **SIZES)
    assert read_levels(tmp_path, "domain.discount") == {"[0.99, 0.9]"}
