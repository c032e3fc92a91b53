"""A search warns if a range such as "0..1" has only the ends of a continuous parameter."""

import pytest
from accord import Traitor, attack, incentives
from accord.agents import SettingWarning
from accord.analysis.questions.strategies import Strategies
from accord.commands.options import levels_of
from accord.models import Market

SIZES = {"budget": 1, "replicates": 2, "checks": 2}
BLUFFS = {"conduct": "bluff", "conduct.share": "0..1"}


class Shading(Traitor):
    def __init__(self, model, cut=0.1, rounds=1, offset: float = 0):
        super().__init__(model)

    def honours(self, deal):
        return False


@pytest.mark.parametrize(
    ("factors", "advice"),
    [
        (BLUFFS, '"0.0..1.0"'),
        (BLUFFS | {"conduct.share": {"from": 0, "to": 1}}, '"0.0..1.0"'),
        ({"conduct": Shading, "conduct.cut": "1..2"}, '"1.0..2.0"'),
        ({"conduct": Shading, "conduct.offset": "0..1"}, '"0.0..1.0"'),
        ({"conduct": "bluff", "accidents": "0..1"}, '"0..1..0.1"'),
        (levels_of(["conduct=bluff", "conduct.share=0..1"], None, is_search=True), '"0.0..1.0"'),
    ],
)
def test_the_caution_names_a_finer_range(factors, advice):
    (caution,) = Strategies.of(Market, {"traitors": 1, **factors}).cautions
    assert advice in caution


@pytest.mark.parametrize(
    "factors",
    [
        BLUFFS | {"conduct.share": "0.0..1.0"},
        BLUFFS | {"conduct.share": [0, 1]},
        {"conduct": "bluff(share=0..1)"},
        {"conduct": Shading, "conduct.rounds": "1..2"},
        {"conduct": "bluff", "periods": "1..2"},
        levels_of(["conduct=bluff", "conduct.share=0.0..1.0"], None, is_search=True),
    ],
)
def test_lists_continuous_ranges_and_counts_get_no_caution(factors):
    assert not Strategies.of(Market, {"traitors": 1, **factors}).cautions


@pytest.mark.filterwarnings("error:.*tries only 0 and 1")
@pytest.mark.filterwarnings("ignore:(?!.*tries only)")
@pytest.mark.parametrize(
    ("search", "factors", "options"),
    [(attack, {"traitors": 1}, {}), (incentives, {}, {}), (incentives, {}, {"menu": ["honest", "bluff"]})],
)
def test_each_search_warns_before_it_starts(search, factors, options):
    with pytest.raises(SettingWarning, match="tries only 0 and 1"):
        search("market", {"periods": 1, **BLUFFS, **factors}, **SIZES, **options)
