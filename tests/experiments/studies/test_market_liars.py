"""The study of liars in markets: honest traders lose from broken deals, and the traitors that break them are caught."""

import pytest
from accord.analysis.figures import figures
from accord.analysis.measures.liars import liars
from accord.analysis.reports.study_answer import fill_in_answer
from accord.analysis.vocabulary.levels import name_levels_in_words
from accord.experiments.studies import studies

STUDY = studies["market-liars"]


def test_its_design_is_complete() -> None:
    assert len(STUDY.factors["valuation"]) == 5
    assert (min(STUDY.factors["traitors"]), max(STUDY.factors["traitors"])) == (1, 6)  # of twelve traders


@pytest.mark.heavy
def test_its_small_size_shows_the_effect_of_each_lie(small) -> None:
    result = small("market-liars")
    assert set(result.runs["status"]) == {"ok"}
    table = liars(result.runs)
    assert len(table) == 2 * 4 * (3 + 1)
    assert (table.loc[table["conduct"] == "honest", ["honest_change", "traitor_change"]] == 0).all(axis=None)
    lied = table[table["conduct"] != "honest"]
    breach = lied[lied["conduct"] == "breach"]
    assert (breach["traitor_gain"] == 0).all()
    assert (breach["honest_change"] < 0).all()
    assert set(breach["caught_by"]) == {"settlement"}
    assert (breach["surplus"] < 0.8).all()
    # no check detects a false value; different quotes to different traders are detected if traders hear them
    assert set(lied.loc[lied["conduct"].str.startswith("misreport"), "caught_by"]) == {""}
    heard = lied[lied["conduct"] == "equivocating"].groupby("institution")["caught"].mean()
    assert heard[["continuous-double-auction", "posted-prices"]].eq(1).all()
    assert heard["call-auction"] == 0


def test_its_answer_quotes_the_mean_profits_with_and_without_lies(small) -> None:
    result = small("market-liars")
    answer = fill_in_answer(STUDY.answer, result, {"liars": liars.of(result)})
    runs = result.runs.query("valuation == 'gode-sunder' and institution == 'call-auction'")
    liar = runs.groupby("conduct")["traitor_gain"].mean()
    other = runs.groupby("conduct")["honest_gain"].mean()
    assert f"from {liar['honest']:.0f} to {liar['misreport(factor=1.2)']:.0f} in a call auction" in answer
    assert f"an honest trader's profit falls from {other['honest']:.0f} to {other['breach']:.0f}" in answer


def test_its_figure_shows_the_mean_changes_of_the_table(small) -> None:
    result = small("market-liars")
    table = liars.of(result).query("conduct != 'honest'")
    panels = figures[STUDY.figures[0]].page(result).axes
    assert [ax.get_title() for ax in panels] == ["Traitors", "Honest traders"]
    assert [text.get_text() for text in panels[0].get_yticklabels()] == [
        "Misreport (factor = 1.2)",
        "Equivocating",
        "Breach",
    ]
    conducts = ["misreport(factor=1.2)", "equivocating", "breach"]
    institutions = {words: level for level, words in name_levels_in_words(result, "institution").items()}

    for ax, column in zip(panels, ("traitor_change", "honest_change"), strict=True):
        drawn = {
            (institutions[label], conducts[round(height)]): change
            for marks, label in zip(*ax.get_legend_handles_labels(), strict=True)
            for change, height in marks.get_xydata()
        }
        means = table.groupby(["institution", "conduct"], observed=True)[column].mean()
        assert drawn == pytest.approx(means.to_dict())
