"""The study of dispatch: effects of a stubborn price, robustness of trimmed means, and gains from false costs."""

import pytest
from accord.analysis.measures.best_lies import best_lies
from accord.analysis.measures.dispatch import dispatch
from accord.core.errors import InputError
from accord.experiments.studies import studies

STUDY = studies["dispatch"]


def test_its_design_is_complete() -> None:
    assert {"linear", "w-msr"} <= set(STUDY.factors["rule"])
    assert STUDY.factors["payment"] == ["uniform", "vcg"]
    assert len(STUDY.factors["conduct"]) == 1 + 51
    assert STUDY.factors["case"] == "ieee(case30)"


def test_its_small_size_shows_the_effect_of_trimming(small) -> None:
    result = small("dispatch")
    assert len(result.runs) == 24 + 14  # 14 control runs
    assert set(result.runs["status"]) == {"ok"}
    table = dispatch(result.runs)
    honest, lied = table[table["traitors"] == 0], table[table["conduct"].str.startswith("stubborn")]
    assert (honest["optimal"] == 1).all()
    linear, trimmed = (lied[lied["rule"] == rule] for rule in ("linear", "w-msr"))
    assert (linear["mismatch"] > 70).all()
    # LeBlanc et al. 2013: tolerating one traitor requires a (2, 2)-robust network
    assert (trimmed["agreed"] == (trimmed["bears"] >= 1)).all()
    assert (trimmed["balanced"] == 1).all()
    lies = best_lies(result.runs)
    assert (lies["factor"] == 1).tolist() == (lies["payment"] == "vcg").tolist()


def test_without_pypower_it_says_so_before_anything_runs(monkeypatch: pytest.MonkeyPatch) -> None:
    from accord.models.networks import built

    built._build_fixed_part.cache_clear()
    monkeypatch.setattr("accord.models.dispatch.cases.ieee.find_spec", lambda name: None)
    with pytest.raises(InputError, match=r"pip install 'pypower>=5\.1\.21'"):
        STUDY.at_small_size().run()
