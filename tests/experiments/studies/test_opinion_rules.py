"""The study of all opinion rules: resilient rules tolerate a stubborn traitor, and averaging does not."""

import pytest
from accord.agents.opinions.rules import rules
from accord.analysis.figures import figures
from accord.analysis.measures.tolerance import tolerance
from accord.analysis.vocabulary.levels import name_levels_in_words
from accord.experiments.studies import studies
from accord.models import Averaging


@pytest.mark.heavy
def test_its_small_size_separates_resilient_rules_from_others(small) -> None:
    study = studies["opinion-rules"]
    assert {rules.choose(each).canonical()["name"] for each in study.factors["rule"]} == set(
        Averaging.Scenario.choices("rule")
    )
    table = tolerance.of(small("opinion-rules"))
    lied_to = table[table["conduct"].str.startswith("stubborn")].set_index("rule")["tolerated"]
    assert (lied_to[["w-msr", "trimmed-mean"]] == 1).all()
    assert (lied_to[["linear", "momentum", "push-sum", "pairwise-gossip", "voter"]] == 0).all()


def test_its_figure_shows_the_worst_conduct_of_the_table(small) -> None:
    result = small("opinion-rules")
    table = tolerance.of(result)
    worst = table.groupby(["rule", "traitors"], observed=True)["tolerated"].min().unstack()
    worst = worst.rename(index=name_levels_in_words(result, "rule"))

    ax = figures[studies["opinion-rules"].figures[0]].page(result).axes[0]
    names = [text.get_text() for text in ax.get_yticklabels()]
    assert sorted(names) == sorted(worst.index)
    assert ax.collections[0].get_array().tolist() == worst.loc[names].to_numpy().tolist()
