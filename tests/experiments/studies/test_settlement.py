"""The study of settlement: its design, and the effect of each defence."""

import numpy as np
import pytest
from accord.analysis.measures.defences import defences
from accord.experiments.plans.planning import build_plan
from accord.experiments.studies import studies

STUDY = studies["settlement"]


@pytest.mark.heavy
def test_every_found_conduct_runs_at_every_place() -> None:
    design = build_plan(STUDY.model, STUDY.factors, 1, 1, (), where=STUDY.where, control=STUDY.control).design
    places = design.find_level_indices(np.arange(len(design)))
    pairs = set(zip(places["conduct"].tolist(), places["placement"].tolist(), strict=True))
    assert pairs >= {(conduct, placement) for conduct in range(3) for placement in range(4)}


@pytest.mark.heavy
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
