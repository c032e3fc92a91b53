"""The processor time in which `accord.incentives` finds known equilibria, with three seeds.

The first four games have fixed menus. An answer counts as found if a stable equilibrium has its shares, within 0.02.
The theory of the auctions is in Krishna, Auction Theory, chapter 2. The last case repeats the first-price auction with
the search for best replies, which should remove the false equilibrium of its menu, a shade of 0.55.
"""

from collections.abc import Iterator
from time import process_time
from typing import Any

import accord
from accord.analysis.questions.game.equilibria import Equilibria, describe_mixture

SEEDS = (1, 2, 3)
PIE = {"domain": "pie(size=24, steps=24)", "tactic": "time-dependent(beta=1)", "deadline": 24}
Shares = dict[tuple[str, str], float]  # by role and strategy


def _bluffs(*shares: float) -> list[str]:
    return ["honest", *(f"bluff(share={share})" for share in shares)]


def _auction(institution: str, valuation: str, **menu: list[str]) -> dict[str, Any]:
    factors = {"institution": institution, "valuation": valuation, "trader": "truthful", "periods": 60}
    return {"model": "market", "factors": factors, "menu": menu, "replicates": 12, "checks": 5}


FIRST_PRICE = _auction(
    "first-price", "private-values(buyers=3, redraw=true)", buyer=_bluffs(0.15, 0.333, 0.55)
)
GAMES: dict[str, tuple[dict[str, Any], list[Shares]]] = {
    "three bluffs": (
        {
            "model": "negotiation",
            "factors": PIE,
            "menu": _bluffs(0.4, 0.6, 0.75),
            "replicates": 1,
            "checks": 2,
        },
        [
            {("party", "bluff(share=0.4)"): 1},
            {("party", "honest"): 1 / 3, ("party", "bluff(share=0.75)"): 2 / 3},
        ],
    ),
    "first price": (FIRST_PRICE | {"replicates": 2, "checks": 2}, [{("buyer", "bluff(share=0.333)"): 1}]),
    "second price": (
        _auction(
            "second-price",
            "private-values(buyers=2, redraw=true)",
            buyer=_bluffs(0.5),
            seller=_bluffs(0.25, 0.5, 0.75),
        ),
        [{("buyer", "honest"): 1, ("seller", "bluff(share=0.5)"): 1}],
    ),
    "double auction": (
        _auction(
            "call-auction",
            "uniform(buyers=1, sellers=1, redraw=true)",
            buyer=_bluffs(0.1, 0.2, 0.333),
            seller=_bluffs(0.1, 0.2, 0.333),
        ),
        [{("buyer", "bluff(share=0.2)"): 1, ("seller", "bluff(share=0.2)"): 1}],
    ),
}


def measure() -> Iterator[str]:
    for name, (call, known) in GAMES.items():
        for seed in SEEDS:
            game, text = _solved(**call, budget=0, seed=seed)
            verdict = "found" if all(_has(game, shares) for shares in known) else "MISSED"
            yield f"{name}, seed {seed}: known answer {verdict} (target 30 s) in {text}"
    for seed in SEEDS:
        game, text = _solved(**FIRST_PRICE | {"replicates": 2, "checks": 6}, budget=12, seed=seed)
        verdict = "REMAINS" if "bluff(share=0.55)" in {*game.equilibria["strategy"]} else "is gone"
        cautions = " ".join(game.cautions)
        yield f"first price with best replies, seed {seed}: the shade 0.55 {verdict} after {text} {cautions}"


def _solved(**call: Any) -> tuple[Equilibria, str]:
    """Solve a game. Return it, and a text with the processor time and all equilibria."""
    start = process_time()
    game = accord.incentives(**call, progress=False)
    sentences = [f"{process_time() - start:.1f} s."]
    for _, rows in game.equilibria.groupby("equilibrium"):
        whole = rows.iloc[0]
        sentences.append(
            f"{whole['kind'].capitalize()}: {describe_mixture(rows)} "
            f"(welfare {whole['welfare']:.3f}, regret at most {whole['regret_high']:.3g})."
        )
    return game, " ".join(sentences)


def _has(game: Equilibria, known: Shares) -> bool:
    for _, rows in game.equilibria.query("kind == 'stable'").groupby("equilibrium"):
        shares = rows.set_index(["role", "strategy"])["share"]
        if all(abs(shares.get(strategy, 0) - share) <= 0.02 for strategy, share in known.items()):
            return True
    return False
