"""The study of reputation: a quorum of accusers collapses under slander, unless accusations are limited."""

import pytest
from accord.analysis.measures.reputation import reputation
from accord.analysis.measures.reputation_limits import reputation_limits
from accord.analysis.reports.entry_texts import explain_entry
from accord.analysis.reports.methods import describe_design
from accord.experiments.studies import studies

QUOTA, OWN = "Ban by 3 accusers, 2 accusations each", "Own experience"


@pytest.mark.heavy
def test_the_quota_beats_own_experience_and_quorums_collapse_at_their_size() -> None:
    where = "periods == 50 and traitors in [2, 3, 4, 5, 8] and not escrow and reputation != 'none'"
    where += " and (traitors == 8 or not reputation.str.contains('q=9'))"
    result = studies["reputation"].but(where=where, replicates=1).run()
    assert set(result.runs["status"]) == {"ok"}
    gain = reputation.digest(reputation.of(result)).set_index("rule")
    assert (gain.loc[QUOTA] > gain.loc[OWN]).all()
    for q in (3, 5):
        unlimited = gain.loc[f"Ban by {q} accusers, no limit"]
        assert unlimited[f"{q - 1}"] > 0.8 > 0.4 > unlimited[f"{q}"]
    assert gain.loc["Ban by 9 accusers, no limit", "8"] > 0.5
    limits = reputation_limits.digest(reputation_limits.of(result)).set_index(["market", "rule"])["gain"]
    assert limits["1 seller", QUOTA] < 0.2 < 0.7 < limits["1 seller", OWN]
    assert limits["free new names", QUOTA] < 0.2
    assert limits["fixed values", QUOTA] < gain.loc[QUOTA, "4"] - 0.15


def test_its_explanation_names_each_level_once() -> None:
    lines = [" ".join(each.split()) for each in explain_entry("study", "reputation")]
    assert {"periods = 50, 400", "small replicates = 2"} <= set(lines)


@pytest.mark.heavy
def test_its_report_names_the_file_of_values_without_its_folder() -> None:
    result = studies["reputation"].but(where="placement == 'first(after=20)'", replicates=1).run()
    assert "(path='\\_reputation_values.csv'" in "\n".join(describe_design(result))
