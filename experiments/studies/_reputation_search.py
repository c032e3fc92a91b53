"""The search for the attacks of the study `reputation`: the conduct of the traitors, and their side of the market.

``python -m accord.experiments.studies._reputation_search`` prints the most harmful attack that it finds for each point
of the study. This takes some minutes. Names of rules, such as ``quota``, limit the search to them.

An attack minimises the gains of the honest traders, as a share of the gains of the same traders without lies. The
search uses successive halving: it runs all attacks once, and gives more runs to the most harmful ones. It uses other
seeds than the study. `accord attack` cannot do this search, because it does not compare a run with a control run.

For up to eight traitors, the attacks in the study come from a narrower search, except against escrow with bans. It
covers `drain`, `careful` and `quiet` only against capped accusations, and mostly on one side of the market.
"""

import sys
from collections.abc import Sequence
from functools import cache
from itertools import product

from ...models.catalogue.market import Market
from .reputation import _CONTROL, _FOUND, _MARKETS, _RULES

__all__ = ["attacks", "measure_kept_share", "search"]

Attack = tuple[str, str]  # conduct and placement

_ROUNDS = ((1, 14), (3, 4), (8, 1))  # runs of each attack so far, and attacks that remain
_LONG = ((1, 4), (3, 1))  # a long run is as precise as eight short ones
_FIRST_SEED = 100


def _breach(*options: str) -> str:
    return f"breach({', '.join(filter(None, (*options, 'lure=true')))})"


def attacks(market: str, rule: str, traitors: int) -> list[Attack]:
    """Return the attacks that the search tries. It leaves out options that the rule cannot notice."""
    periods = _MARKETS[market]["periods"]
    name = "rename=0" if market == "free names" else ""
    preys = ["", "prey=true"] if rule in ("quota", "both", "forgetful") else [""]
    starts = [f"start={periods // 2}", f"start={periods * 4 // 5}"]
    thefts = [_breach(option, name) for option in (*preys, *starts)]
    if rule == "quota" and market != "long":  # long runs take too long for more attacks
        thefts += [_breach(start, "prey=true", name) for start in starts]
    conducts = [
        *thefts,
        _breach("p=0.5", name),
        _breach("above=2", name),
        f"breach({name})" if name else "breach",
    ]

    if "accusers" in _RULES[rule]["reputation"]:
        slanders = ("slander", "slander(patient=true)")
        conducts += [f"{theft} + {slander}" for theft, slander in product(thefts, slanders)]
        if not name:
            conducts += slanders
        conducts += [f"{_breach(starts[1], 'careful=true', name)} + slander(quiet=true)"]
        drains = [_breach(f"start={periods * fifths // 5}", "drain=true", name) for fifths in (1, 2, 3)]
        if len(preys) > 1:
            conducts += [f"slander + {drain}" for drain in drains]
        # roles: only some traitors steal, or only some slander
        shares = [share for share in (0.25, 0.5, 0.75) if 1 <= share * traitors <= traitors - 1]
        for prey, share in product(preys, shares):
            conducts.append(f"{_breach(prey, name, f'share={share}')} + slander(share={1 - share})")
            conducts.append(f"{_breach(prey, name)} + slander(share={share})")

    # the buyers have the first nodes, and an only seller is honest
    places = {"one seller": ["first"], "fixed values": ["last", "first", "first(after=20)", "random"]}
    return [*product(conducts, places.get(market, ["last", "first", "random"]))]


@cache
def _gain(market: str, rule: str | None, traitors: int, attack: Attack, seed: int) -> float:
    """Return the mean gain of the honest traders in one run. Without a rule, this is a control run."""
    settings = {**_MARKETS[market], "traitors": traitors, "conduct": attack[0], "placement": attack[1]}
    model = Market(**settings | (_CONTROL if rule is None else _RULES[rule]), rng=seed).run()
    return float(model.gains()[model.honest].mean())


def measure_kept_share(market: str, rule: str, traitors: int, attack: Attack, runs: int) -> float:
    """Return the share of their gains that honest traders keep in some runs."""
    seeds = range(_FIRST_SEED, _FIRST_SEED + runs)
    whole = sum(_gain(market, None, traitors, ("honest", attack[1]), seed) for seed in seeds)
    return sum(_gain(market, rule, traitors, attack, seed) for seed in seeds) / whole


def search(market: str, rule: str, traitors: int, rounds: Sequence[tuple[int, int]] = _ROUNDS) -> Attack:
    """Return the most harmful attack. Each round has a number of runs, and the number of attacks that remain."""
    left = attacks(market, rule, traitors)
    for runs, most in rounds:
        shares = {attack: measure_kept_share(market, rule, traitors, attack, runs) for attack in left}
        left = sorted(left, key=shares.__getitem__)[: min(most, max(1, len(left) // 2))]
        if len(left) == 1:
            break
    return left[0]


def main() -> None:
    """Print the attack at each point of the study."""
    for market, rule, counts, *_ in _FOUND:
        if rule not in (sys.argv[1:] or _RULES):
            continue
        for traitors in counts:
            if traitors:
                attack = search(market, rule, traitors, _LONG if market == "long" else _ROUNDS)
                share = measure_kept_share(market, rule, traitors, attack, 3)
                sys.stdout.write(f"{(market, rule, [traitors], *attack)},  # {share:.0%}\n")
                sys.stdout.flush()


if __name__ == "__main__":
    main()
