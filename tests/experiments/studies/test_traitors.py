"""The study `traitors`: its design, and known results at its small size."""

from accord.experiments.studies import studies


def test_its_design_is_complete() -> None:
    study = studies["traitors"]
    assert study.replicates >= 20
    assert len(study.factors["network"]) == 6
    assert {"linear", "w-msr", "median"} <= set(study.factors["rule"])
    assert {"random", "highest-degree"} <= set(study.factors["placement"])
    assert 0 in study.factors["traitors"]


def test_honest_parties_agree_and_one_traitor_captures_linear_averaging() -> None:
    small = studies["traitors"].at_small_size()
    result = small.but(factors={**small.factors, "rule": ["linear"], "traitors": [0, 1]}).run()
    assert set(result.runs["status"]) == {"ok"}
    honest = result.runs[result.runs["traitors"] == 0]
    assert set(honest["agreement"]) == {"held"}
    assert honest["mean_error"].max() < 1e-12
    captured = result.runs[result.runs["traitors"] == 1]
    assert set(captured["validity"]) == {"violated"}
