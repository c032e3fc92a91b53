"""The study of settlement on networks: averaging brings prices together, but it saves no gains."""

import pytest
from accord.analysis.figures import figures
from accord.analysis.measures.defences import defences
from accord.experiments.studies import studies


def test_its_small_size_shows_when_averaging_helps_and_when_it_harms(small) -> None:
    result = small("settlement-networks")
    assert set(result.runs["status"]) == {"ok"}
    table = defences.of(result)
    table = table.assign(network=table["network"].astype(str).str.partition("(")[0])
    table = table.set_index(["network", "conduct", "defences"]).sort_index()
    apart = table.loc["complete", "equivocating"]["disagreement"]
    assert apart["no proofs"] < 0.05 < 0.15 < apart["no averaging, no proofs"]
    gains = table.xs("extreme", level="conduct")["gain"]
    assert gains["complete", "all defences"] == pytest.approx(gains["complete", "no averaging"])
    assert gains["random-regular", "no proofs"] < gains["random-regular", "no averaging, no proofs"] - 0.2
    assert gains["ring", "all defences"] < gains["ring", "no averaging"] - 0.2


def test_its_figure_shows_the_worst_cases_of_the_table_with_their_intervals(small) -> None:
    result = small("settlement-networks")
    table = defences.of(result)
    names = {
        ("With proofs", "No averaging"): "no averaging",
        ("With proofs", "Trimmed averaging"): "all defences",
        ("Without proofs", "No averaging"): "no averaging, no proofs",
        ("Without proofs", "Trimmed averaging"): "no proofs",
    }

    for ax in figures[studies["settlement-networks"].figures[0]].page(result).axes:
        names_of_networks = [text.get_text().partition("\n")[0] for text in ax.get_xticklabels()]
        networks = [name.lower().replace(" ", "-") for name in names_of_networks]
        for bars, intervals in zip(ax.containers, ax.collections, strict=True):
            rows = table[table["defences"] == names.pop((ax.get_title(), bars.get_label()))]
            assert len(bars) == 3
            for bar, interval in zip(bars, intervals.get_segments(), strict=True):
                network = networks[round(bar.get_center()[0])]
                worst = rows[rows["network"].str.startswith(network)].nsmallest(1, "gain").iloc[0]
                assert bar.get_height() == pytest.approx(worst["gain"])
                ends = worst[["gain_low", "gain_high"]].dropna().tolist()
                assert [height for _, height in interval] == pytest.approx(ends)
    assert not names
