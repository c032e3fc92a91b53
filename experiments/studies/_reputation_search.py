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

# A round of the search is a pair: the number of runs of each attack, including those of earlier rounds, and the
# largest number of attacks that go on to the next round.
_ROUNDS = ((1, 14), (3, 4), (8, 1))
_LONG_MARKET_ROUNDS = ((1, 4), (3, 1))  # a run of the market "long" is as precise as eight short ones
_FIRST_SEED = 100


def _format_breach(*options: str) -> str:
    """Return the text of the conduct `breach` with ``lure=true`` and those options that are not empty."""
    return f"breach({', '.join(filter(None, (*options, 'lure=true')))})"


def attacks(market: str, rule: str, traitors: int) -> list[Attack]:
    """Return the attacks that the search tries. It leaves out options that the rule cannot notice."""
    periods = _MARKETS[market]["periods"]
    # These are options of the conduct `breach`. An empty text stands for no option. With `rename=0`, a thief takes a
    # new name after every breach. A quota limits the accusations of a trader, and with `prey`, a thief seeks traders
    # that have none left. `start` is the first period in which it steals.
    rename = "rename=0" if market == "free names" else ""
    has_quota = rule in ("quota", "both", "forgetful")
    prey_options = ["", "prey=true"] if has_quota else [""]
    middle_start, late_start = f"start={periods // 2}", f"start={periods * 4 // 5}"

    thefts = [_format_breach(option, rename) for option in (*prey_options, middle_start, late_start)]
    if rule == "quota" and market != "long":  # runs of the market "long" are too slow for more attacks
        thefts += [_format_breach(start, "prey=true", rename) for start in (middle_start, late_start)]
    conducts = [
        *thefts,
        _format_breach("p=0.5", rename),  # breaks a deal with the probability 0.5
        _format_breach("above=2", rename),  # breaks only deals with a price of at least 2
        f"breach({rename})" if rename else "breach",  # does not lure victims with good prices
    ]

    # False accusations (slander) matter only under a rule that counts accusers.
    if "accusers" in _RULES[rule]["reputation"]:
        slanders = ("slander", "slander(patient=true)")
        conducts += [f"{theft} + {slander}" for theft, slander in product(thefts, slanders)]
        if not rename:
            conducts += slanders
        conducts += [f"{_format_breach(late_start, 'careful=true', rename)} + slander(quiet=true)"]
        if has_quota:
            # With `drain`, thieves deal only to use up the accusations of their victims.
            starts = [periods * fifths // 5 for fifths in (1, 2, 3)]
            drains = [_format_breach(f"start={start}", "drain=true", rename) for start in starts]
            conducts += [f"slander + {drain}" for drain in drains]

        # Only some traitors steal, or only some slander. The share and the rest each need at least one traitor.
        shares = [share for share in (0.25, 0.5, 0.75) if 1 <= share * traitors <= traitors - 1]
        for prey, share in product(prey_options, shares):
            conducts.append(f"{_format_breach(prey, rename, f'share={share}')} + slander(share={1 - share})")
            conducts.append(f"{_format_breach(prey, rename)} + slander(share={share})")

    # The 20 buyers have the first nodes, so "first" places buyers, and "last" and "first(after=20)" place sellers.
    # If there is only one seller, it stays honest.
    placements_by_market = {
        "one seller": ["first"],
        "fixed values": ["last", "first", "first(after=20)", "random"],
    }
    placements = placements_by_market.get(market, ["last", "first", "random"])
    return [*product(conducts, placements)]


@cache
def _measure_gain(market: str, rule: str | None, traitors: int, attack: Attack, seed: int) -> float:
    """Return the mean gain of the honest traders in one run. Without a rule, this is a control run."""
    conduct, placement = attack
    settings = {**_MARKETS[market], "traitors": traitors, "conduct": conduct, "placement": placement}
    settings |= _CONTROL if rule is None else _RULES[rule]
    model = Market(**settings, rng=seed).run()
    return float(model.gains()[model.honest].mean())


def measure_kept_share(market: str, rule: str, traitors: int, attack: Attack, runs: int) -> float:
    """Return the share of their gains that honest traders keep in some runs."""
    seeds = range(_FIRST_SEED, _FIRST_SEED + runs)
    _, placement = attack
    control_gain = sum(_measure_gain(market, None, traitors, ("honest", placement), seed) for seed in seeds)
    return sum(_measure_gain(market, rule, traitors, attack, seed) for seed in seeds) / control_gain


def search(market: str, rule: str, traitors: int, rounds: Sequence[tuple[int, int]] = _ROUNDS) -> Attack:
    """Return the most harmful attack. Each round has a number of runs, and the number of attacks that remain."""
    candidates = attacks(market, rule, traitors)
    for runs, max_remaining in rounds:
        kept_shares = {
            attack: measure_kept_share(market, rule, traitors, attack, runs) for attack in candidates
        }
        most_harmful_first = sorted(candidates, key=kept_shares.__getitem__)
        half = max(1, len(candidates) // 2)
        candidates = most_harmful_first[: min(max_remaining, half)]
        if len(candidates) == 1:
            break
    return candidates[0]


def main() -> None:
    """Print the attack at each point of the study."""
    # `_FOUND` lists the points of the study with their attacks. The printed lines have the form of its entries.
    selected_rules = sys.argv[1:] or list(_RULES)
    for market, rule, traitor_counts, *_ in _FOUND:
        if rule not in selected_rules:
            continue
        for traitors in traitor_counts:
            if traitors:
                attack = search(market, rule, traitors, _LONG_MARKET_ROUNDS if market == "long" else _ROUNDS)
                share = measure_kept_share(market, rule, traitors, attack, runs=3)
                sys.stdout.write(f"{(market, rule, [traitors], *attack)},  # {share:.0%}\n")
                sys.stdout.flush()


if __name__ == "__main__":
    main()
