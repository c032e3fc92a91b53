"""Market liars: the losses of honest traders and the gains of liars, for four institutions.

**Question.** Up to half of the twelve traders in the markets of Gode and Sunder lie. What do the lies cost the honest
traders, and do they pay for the liars? Which lies are detected, and how?
**Design.** In the continuous double auction, honest traders are zero-intelligence traders. Under the other
institutions, they quote their true values and costs. The liars are chosen at random. In the control runs, the same
traders are honest. All deals use escrow, so a defaulter cannot keep what it received.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["market_liars"]

_FIRST_MARKET = {"valuation": "gode-sunder", "traitors": 3}
_CALL = {**_FIRST_MARKET, "institution": "call-auction"}
_SECOND_PRICE = {**_FIRST_MARKET, "institution": "second-price"}
_MISREPORT = "misreport(factor=1.2)"

market_liars = Study(
    name="market-liars",
    question="Who gains and who loses from lies in a market, and does the institution make a difference?",
    model="market",
    factors={
        "valuation": [f"gode-sunder(market={number})" for number in range(1, 6)],
        "institution": ["continuous-double-auction", "call-auction", "second-price", "posted-prices"],
        "trader": ["zero-intelligence", "truthful"],
        "conduct": ["misreport(factor=1.2)", "bluff", "ring", "equivocating", "silent", "breach", "shill"],
        "traitors": [1, 3, 6],
        "periods": 3,
        "tick": 1,
    },
    where="(institution == 'continuous-double-auction') == (trader == 'zero-intelligence')",
    control={"conduct": "honest"},
    replicates=10,
    seed=1,
    record=(),
    measures=("liars",),
    figures=("lie-effects",),
    answer=Answer(
        "Liars mostly lose, honest traders can lose too, and the auction's rules can make a difference. In one of "
        "the markets, three of twelve traders overstate their costs or understate their values by a factor of 1.2. "
        "A liar's mean profit then falls from {call_truth:.0f} to {call_lie:.0f} in a call auction, where everyone "
        "trades at one price. An exception is the same lie in second-price auctions, where the highest bidder pays "
        "the second-highest bid: the profit goes from {second_truth:.0f} to {second_lie:.0f}. "
        "If the three break their deals in the call auction instead, they "
        "earn nothing, because a trustee holds the goods and money, and an honest trader's profit falls from "
        "{unharmed:.0f} to {harmed:.0f}.",
        call_truth=cell("traitor_gain", conduct="honest", **_CALL),
        call_lie=cell("traitor_gain", conduct=_MISREPORT, **_CALL),
        second_truth=cell("traitor_gain", conduct="honest", **_SECOND_PRICE),
        second_lie=cell("traitor_gain", conduct=_MISREPORT, **_SECOND_PRICE),
        defaulter=cell("traitor_gain", conduct="breach", **_CALL),
        unharmed=cell("honest_gain", conduct="honest", **_CALL),
        harmed=cell("honest_gain", conduct="breach", **_CALL),
        settings=cell("traitor_change", where="conduct != 'honest'", of_rows="count"),
        losses=cell("traitor_change", where="traitor_change < 0", of_rows="count"),
        holds="2 * losses > settings and call_lie < call_truth and second_lie >= second_truth "
        "and defaulter == 0 and harmed < unharmed",
    ),
    small=Small(
        factors={
            "valuation": ["gode-sunder(market=1)", "gode-sunder(market=4)"],
            "conduct": ["misreport(factor=1.2)", "equivocating", "breach"],
            "traitors": [3],
            "periods": 1,
        },
        replicates=3,
    ),
)
