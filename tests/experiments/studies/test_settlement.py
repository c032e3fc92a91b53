"""The study of settlement: its design, its attacks, and the effect of each defence."""

import numpy as np
import pytest
from accord.analysis.measures.defences import defences
from accord.experiments.designs.planning import planned
from accord.experiments.studies import studies
from accord.experiments.studies._settlement_search import Attack, kept, search

STUDY = studies["settlement"]
NONE, TRIMMED = {"rule": "w-msr(f=21)"}, {"rule": "w-msr(f=7)"}


@pytest.mark.parametrize("rule", [NONE, TRIMMED])
def test_six_liars_at_the_ends_leave_a_sixth_of_the_gains(rule: dict[str, str]) -> None:
    """Six bids at 4 raise the price to 2.75. The three best buyers then gain 0.5 + 0.25 + 0.

    They buy from the three lying sellers, whose true costs are the lowest. Without lies, the price is 2, the honest
    buyers gain 3.75, and the honest sellers gain 0.75.
    """
    liars = ("seller 1", "seller 2", "seller 3", "buyer 9", "buyer 10", "buyer 11")
    assert kept(Attack(liars, "extreme"), "smith", rule, [1]) == pytest.approx(0.75 / 4.5, abs=1e-6)


def test_the_search_finds_that_the_two_best_buyers_do_most_harm_without_proofs() -> None:
    attack = search("smith", {**NONE, "proofs": False, "periods": 5}, 2, [100])
    assert attack == Attack(("buyer 1", "buyer 2"), "misreport(factor=2) + plausible + breach")


def test_every_found_conduct_runs_at_every_place() -> None:
    design = planned(STUDY.model, STUDY.factors, 1, 1, (), where=STUDY.where, control=STUDY.control).design
    places = design.places(np.arange(len(design)))
    pairs = set(zip(places["conduct"].tolist(), places["placement"].tolist(), strict=True))
    assert pairs >= {(conduct, placement) for conduct in range(3) for placement in range(4)}


def test_its_small_size_shows_what_each_defence_prevents() -> None:
    result = STUDY.at_small_size().but(factors={"traitors": [0, 4, 8]}, replicates=2).run()
    assert set(result.runs["status"]) == {"ok"}
    table = defences(result.runs)
    honest = table[(table["traitors"] == 0) & (table["faulty"] == 0)]
    columns = ["gain", "lost", "welfare", "price_error", "stolen", "imbalance"]
    assert honest[columns].to_numpy(dtype=float) == pytest.approx(np.array([[1, 0, 1, 0, 0, 0]] * 5))
    assert table["covered"].sum() > 0
    assert table["beyond"].sum() == 0
    stolen = table.groupby("defences")["stolen"].max()
    assert set(stolen[stolen > 0].index) == {"no averaging, no quorum, no proofs"}

    worst = table.groupby(["faulty", "traitors", "chosen", "defences"])["gain"].min()
    four, chosen, eight = worst[0, 4, False], worst[0, 4, True], worst[0, 8, False]
    assert four["no averaging"] == pytest.approx(four["all defences"])
    assert four["no averaging"] > 0.6
    assert four["no trimming"] < 0.1
    assert chosen[["no averaging", "all defences", "no averaging, no proofs"]].tolist() == [0.375, 0.375, 0]
    assert eight["no averaging"] > eight["all defences"] + 0.2  # the liars pass the trimming
    assert worst[3, 0, False]["no averaging"] == pytest.approx(0.8)  # lying leaders delay one of five blocks
    assert worst[4, 0, False]["no averaging"] == 0 < worst[4, 0, False]["no averaging, no quorum"]
