"""Deterrence: which reputation system makes honesty pay, and what it costs if traitors want to do harm.

**Design.** The market of the study `reputation` has 10 buyers, 10 sellers and 30 periods. One traitor tells its most
profitable lie, or four make their most harmful attack. They are buyers (placement first) or sellers (last). In the
control runs, they are honest under the same rule. `_deterrence_search.py` chose the quotas, the deposits and the
conducts with other seeds. One more rule has the deposit 3.25, which is the highest price, and no quota. A better lie or
attack can exist.
"""

import csv
from pathlib import Path

from ..study import Answer, Small, Study, cell
from .reputation import _market, _points_to_columns

__all__ = ["deterrence"]

_MARKET = _market(buyers=10, sellers=10, periods=30)
_LINES = Path(__file__).with_name("_deterrence_points.csv").read_text(encoding="utf-8").splitlines()
_ROWS = csv.DictReader(_LINES)
_POINTS = [{**row, "escrow": row["escrow"] == "True", "traitors": int(row["traitors"])} for row in _ROWS]
_BUYERS = [row for row in _POINTS if row["placement"] == "first" and "pairs" in str(row["institution"])]
_FEW = [row for row in _BUYERS if row["traitors"] == 1 and "q=2" not in str(row["reputation"])]
_WITHOUT_LIES = {"conduct": "honest", "reputation": "own", "escrow": False}
_BAN = "Ban by 3 accusers, 2 accusations each"
_DEPOSIT = f"{_BAN}, deposit of 1.6 lost at each accusation"
_LARGE = "Ban by 3 accusers, no limit, deposit of 3.25 lost at each accusation"

deterrence = Study(
    name="deterrence",
    question="Do bans and deposits make honesty pay?",
    model="market",
    factors=_MARKET | _points_to_columns(_POINTS),
    design="paired",
    control={"conduct": "honest"},
    replicates=16,
    seed=1,
    record=(),
    measures=("deterrence",),
    figures=("deterrence",),
    small=Small(factors=_points_to_columns(_FEW), replicates=2),
    answer=Answer(
        "Bans alone do not, but a large deposit takes the profit out of cheating. In this market, an honest trader "
        "earns about {usual:.0f}, and a cheat can steal by not paying or not delivering. The best cheating tried adds "
        "{own:.1f} to a cheat's earnings if victims merely avoid it later, and {ban:.1f} if 3 accusers can ban it. "
        "Cheating adds {deposit:.1f} if each accusation also costs the accused a deposit of 1.6, and {large:z.1f} if "
        "this deposit equals the highest price (3.25) and accusations are unlimited. If a trustee holds the goods and "
        "money instead (escrow), cheating changes the earnings by {escrow:.1f}.",
        usual=cell("honest_gain", table="summary", **_WITHOUT_LIES, of_rows="greatest"),
        own=cell("profit", rule="Own experience", traitors=1, of_rows="greatest"),
        ban=cell("profit", rule=_BAN, traitors=1, of_rows="greatest"),
        deposit=cell("profit", rule=_DEPOSIT, traitors=1, of_rows="greatest"),
        large=cell("profit", rule=_LARGE, traitors=1, of_rows="greatest"),
        escrow=cell("profit", rule="Own experience, with escrow", traitors=1, of_rows="greatest"),
        holds="own > ban > 2 > deposit > large and large < 0.2 and escrow < 0.5",
    ),
)
