from types import SimpleNamespace

import pytest
from accord.agents.reputation.outlook import Outlook, Plan
from accord.agents.reputation.tally import Tally

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("share", "traitors", "members"),
    [(1, 4, 4), (0.5, 3, 2), (0.01, 4, 1), (0.28, 25, 7), (1e-10, 3, 1), (0, 3, 0)],
)
def test_a_share_is_rounded_up_without_rounding_errors(share, traitors, members):
    assert Outlook.members(SimpleNamespace(traitors=range(traitors)), share) == members


def test_a_traitor_reads_the_public_record_or_its_own_tally():
    public, own, other = (Tally(q, None) for q in (1, 2, 3))
    for tallies, read in [({None: public}, public), ({3: other, 4: own}, own), ({}, None)]:
        assert Outlook.tally.fget(SimpleNamespace(node=4, tallies=tallies)) is read


def test_the_default_plan_changes_nothing():
    assert Plan() == Plan(partners=None, lures=False, away=None)
