"""Market liars: the losses of honest traders and the gains of liars, for four institutions.

**Question.** Up to half of the twelve traders in the markets of Gode and Sunder lie. What do the lies cost the honest
traders, and do they pay for the liars? Which lies are detected, and how?
**Design.** In the continuous double auction, honest traders are zero-intelligence traders. Under the other
institutions, they quote their true values and costs. The liars are chosen at random. In the control runs, the same
traders are honest. All deals use escrow, so a defaulter cannot keep what it received.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["market_liars"]

_TWO_PRICES = {"conduct": "equivocating", "traitors": 3, "valuation": "gode-sunder(market=4)"}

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
        "shouts": 1000,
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
        "With escrow, which leaves a defaulter nothing, liars gain significantly in only {gain} of {settings} settings "
        "and lose in {loss}, while honest traders lose significantly in {harm}. In market 4, equivocation changes the "
        "gain of each of three liars by {open:.0f} in a double auction with random traders, but by {sealed:.0f} in a "
        "call auction with truthful traders. This difference can come from the traders as well as the institution.",
        settings=cell("traitor_change", where="conduct != 'honest'", of_rows="count"),
        gain=cell("traitor_change", traitor_change_sure=True, where="traitor_change > 0", of_rows="count"),
        loss=cell("traitor_change", traitor_change_sure=True, where="traitor_change < 0", of_rows="count"),
        harm=cell("honest_change", honest_change_sure=True, where="honest_change < 0", of_rows="count"),
        open=cell("traitor_change", institution="continuous-double-auction", **_TWO_PRICES),
        sealed=cell("traitor_change", institution="call-auction", **_TWO_PRICES),
        holds="10 * gain < settings and open < 2 * sealed < 0",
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
