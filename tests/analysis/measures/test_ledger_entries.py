"""The table of true and false prices."""

import pandas as pd
from accord import sweep
from accord.analysis.measures.ledger_entries import ledger_entries


def runs_with(**columns):
    usual = {"model": "price-ledger", "network": "torus", "placement": "random", "mechanism": "quorum"}
    return pd.DataFrame(usual | {"missing_share": 0.0} | columns)


def test_the_digest_shows_a_third_of_the_traitors_and_hides_no_rare_entry():
    runs = runs_with(traitors=[0, 2, 2, 6], true_share=[1, 0.992, 1, 0], false_share=[0, 0.008, 0, 1])
    digest = ledger_entries.digest(ledger_entries(runs))
    assert digest.to_dict("list") == {
        "Mechanism (2 traitors)": ["Quorum of 2 neighbours"],
        "Torus": ["99.6/0.4"],
    }


def test_a_ring_lattice_is_told_apart_from_a_ring_and_from_other_circulant_networks():
    networks = ["circulant(n=36)", "ring(n=36)", "circulant(n=36, offsets=[1, 7])"]
    runs = runs_with(network=networks, traitors=1, true_share=[0.7, 0.2, 0.9], false_share=0.1)
    digest = ledger_entries.digest(ledger_entries(runs))
    assert digest.iloc[0, 1:].to_dict() == {
        "Circulant (n = 36)": "70/10",
        "Ring": "20/10",
        "Circulant (n = 36, offsets = [1, 7])": "90/10",
    }


def test_other_settings_get_rows_and_similar_networks_keep_their_parameters():
    runs = runs_with(
        network=["torus(rows=3, columns=3)", "torus(rows=4, columns=4)", "torus(rows=4, columns=4)"],
        pairs=[1, 1, 2],
        traitors=1,
        true_share=[0.7, 0.2, None],
        false_share=[0.1, 0.6, None],
    )
    digest = ledger_entries.digest(ledger_entries(runs)).fillna("")
    assert [*digest][1:] == ["pairs", "Torus (rows = 3, columns = 3)", "Torus (rows = 4, columns = 4)"]
    assert digest.iloc[:, 1:].to_numpy().tolist() == [[1, "70/10", "20/60"], [2, "", ""]]


def test_the_digest_marks_runs_that_had_not_come_to_rest():
    factors = {"mechanism": ["averaging", "merkle"], "network": "path(n=9)", "pairs": 1, "max_steps": 12}
    result = sweep("price-ledger", factors | {"witnesses": [[0]]}, replicates=2, seed=1)
    averaging, merkle = ledger_entries.digest(ledger_entries.of(result)).iloc[:, -1]
    assert averaging.endswith(" (2 runs hit the step limit)")
    assert merkle == "100/0"
