"""Traders and negotiators compared with people, on data that were not used for tuning.

`python -m benchmarks.people FOLDER` repeats docs/compared-with-people.md, and writes FOLDER/markets.png.
`python -m benchmarks.people FOLDER tune` also compares settings on the odd games and the first half of the talks.

FOLDER has the authors' repositories Trading-in-a-Black-Box and CaSiNo. The script runs the two blocks of the page, and
adds the distances, the baselines and the markets without an order book.
"""

import re
import sys
from collections.abc import Iterator
from contextlib import chdir
from itertools import product
from pathlib import Path
from typing import Any

import accord
import numpy as np
import pandas as pd
from accord.agents.bargaining import solutions

PAGE = Path(__file__).resolve().parents[1] / "docs" / "compared-with-people.md"
GAP = "gap"  # the price above the equilibrium, in percent
POINTS = ["utility", "rival_utility"]
HALF = 515


def measure() -> Iterator[str]:
    """Yield the command, because accord has no copy of the data."""
    yield "needs the authors' data: python -m benchmarks.people FOLDER"


def _rms(errors: Any) -> Any:
    return np.sqrt((errors**2).mean())


def _steps(page: dict[str, Any], quotes: pd.DataFrame, setting: dict[str, str] | None = None) -> pd.DataFrame:
    """Return the periods of each market: those of a setting of the traders, or else those of the people."""
    parts = {}
    for market, (_, rows) in enumerate(quotes.groupby(["treatment", "game"])):
        values, periods = rows.drop_duplicates("trader")[["trader", "side", "value"]], rows.period.max()
        if setting is None:
            deals = rows.query("side == 'Buyer' and price.notna()")
            deals = deals.assign(buyer=deals.trader, seller=deals.match_id)[
                ["period", "buyer", "seller", "price"]
            ]
            parts[market] = accord.observed_deals("market", deals, valuation=values, periods=periods).steps
        else:
            factors = {
                **page["rules"],
                **setting,
                "valuation": values,
                "valuation.low": 0,
                "shouts": round(len(rows) / periods),
            }
            parts[market] = accord.sweep("market", factors, replicates=12, seed=market, workers=1).steps
    steps = pd.concat(parts, names=["market"]).query("step > 0")
    steps[GAP] = 100 * (steps.price / steps.equilibrium_price - 1)
    return steps


def _odd_games(page: dict[str, Any], setting: dict[str, str] | None = None) -> pd.DataFrame:
    """Return the mean paths in the odd games, in percent."""
    steps = _steps(page, page["quotes"].query("game % 2 == 1"), setting)
    return steps.groupby("step")[[GAP, "alpha", "efficiency"]].mean() * [1, 1, 100]


def _without_book(page: dict[str, Any]) -> pd.DataFrame:
    """Return the periods of the markets without an order book, for the people and the tuned traders."""
    quotes = page["all_quotes"].query("treatment in ['BB', 'BBMoreB', 'BBMoreS', 'BBLargeCE']")
    settings = {"people": None, "ZIP, tuned": page["traders"]["ZIP, tuned"]}
    return pd.concat({who: _steps(page, quotes, setting) for who, setting in settings.items()}, names=["who"])


def _markets(page: dict[str, Any], steps: pd.DataFrame) -> pd.DataFrame:
    """Return the prices in held-out markets, their distance from those of the people, and the first efficiency."""
    paths = steps.pivot_table(GAP, "step", "who")
    cells = steps.pivot_table(GAP, ["market", "step"], "who")
    for name, guess in (("equilibrium", 0 * paths.people), ("mean of the odd games", _odd_games(page)[GAP])):
        paths[name] = guess
        cells[name] = guess[cells.index.get_level_values("step")].to_numpy()
    columns = {
        "period 1": paths.loc[1],
        "periods 8 to 10": paths.loc[8:].mean(),
        "error of the path": _rms(paths.sub(paths.people, axis=0)),
        "error in single markets": _rms(cells.sub(cells.people, axis=0)),
        "efficiency in period 1": steps.query("step == 1").groupby("who").efficiency.mean(),
    }
    return pd.DataFrame(columns)


def _observed(talks: pd.DataFrame) -> pd.DataFrame:
    domains = talks.drop(columns="domain").groupby(talks.domain)
    parts = [accord.observed_deals("negotiation", own, domain=name).runs for name, own in domains]
    return pd.concat(parts).sort_index()


def _played(talks: pd.DataFrame, tactic: str, deadline: int = 10, seed: int = 0) -> pd.DataFrame:
    setting = {"tactic": tactic, "rivals": tactic, "deadline": deadline, "information": "utilities"}
    models = (
        accord.models.Negotiation(domain=name, rng=seed + k, **setting) for k, name in talks.domain.items()
    )
    return pd.DataFrame([model.run().outcome() for model in models], index=talks.index)


def _solved(talks: pd.DataFrame, solve: Any) -> pd.DataFrame:
    deals = {}
    for name in talks.domain.unique():
        bargain = accord.models.Negotiation(domain=name).bargains[0]
        deals[name] = {
            "domain": name,
            **bargain.space.outcome(solve(bargain.utilities, bargain.disagreement)),
        }
    return _observed(pd.DataFrame([deals[name] for name in talks.domain], index=talks.index))


def _facts(runs: pd.DataFrame, people: pd.DataFrame) -> dict[str, float]:
    """Return the quality of the deals, the total variation distance of the points, and the error in single deals."""
    deals = runs.query("deals == 1")
    ours, theirs = (frame[["deals", *POINTS]].value_counts(normalize=True) for frame in (runs, people))
    return {
        "deals": runs.deals.mean(),
        "pareto": (deals.frontier_distance == 0).mean(),
        "equal": (deals.utility == deals.rival_utility).mean(),
        "efficiency": deals.efficiency.mean(),
        "distance": ours.sub(theirs, fill_value=0).abs().sum() / 2,
        "error": (deals[POINTS] - people.query("deals == 1")[POINTS]).abs().mean(axis=None),
    }


def _negotiations(talks: pd.DataFrame) -> pd.DataFrame:
    """Return the facts about the held-out talks."""
    held_out = talks[HALF:]
    runs = {"people": _observed(held_out), "people of the first half": _observed(talks[:HALF])}
    for tactic in ("time-dependent", "fair", "fair(noise=0)", "fair(envy=0, guilt=0)", "random"):
        runs[tactic] = _played(held_out, tactic)
    runs["time-dependent, 100 rounds"] = _played(held_out, "time-dependent", deadline=100)
    runs |= {
        f"fair, seeds + {seed}": _played(held_out, "fair", seed=seed) for seed in (2000, 4000, 6000, 8000)
    }
    runs |= {solve.__name__: _solved(held_out, solve) for solve in (solutions.egalitarian, solutions.nash)}
    return pd.DataFrame({name: _facts(frame, runs["people"]) for name, frame in runs.items()}).T


def _tuning(page: dict[str, Any]) -> Iterator[str]:
    """Yield the distance of each setting from the people in the data for tuning."""
    paths = _odd_games(page)
    for low, rate in product((0.15, 0.25, 0.35), (0.35, 0.5, 0.8)):
        rates = f"rate=[{rate / 5:g}, {rate}]"
        setting = {"trader": f"zip(margin=[{low}, {low + 0.3:g}], {rates})", "sellers": f"zip({rates})"}
        yield f"{setting['trader']}: {_rms(_rms(_odd_games(page, setting) - paths)):.2f}"
    talks = page["talks"][:HALF]
    people = _observed(talks)
    for guilt, noise, tolerance in product((0.5, 0.7, 1), (0.015, 0.04), (0.5, 1)):
        tactic = f"fair({guilt=}, {noise=}, {tolerance=})"
        yield f"{tactic}: {_facts(_played(talks, tactic), people)['distance']:.2f}"


def main(arguments: list[str]) -> None:
    if not arguments or arguments[1:] not in ([], ["tune"]) or not Path(arguments[0], "CaSiNo").is_dir():
        sys.exit(__doc__)
    page: dict[str, Any] = {}
    with chdir(arguments[0]):
        for block in re.findall(r"^```py\n(.*?)^```", PAGE.read_text("utf-8"), re.DOTALL | re.MULTILINE):
            exec(block, page)
    tables = {
        "Markets with an order book": _markets(page, page["steps"]),
        "Markets without an order book": _markets(page, _without_book(page)),
        "Negotiations": _negotiations(page["talks"]),
    }
    for title, table in tables.items():
        sys.stdout.write(f"\n{title}\n{table.round(3).to_string()}\n")
    for line in _tuning(page) if arguments[1:] else ():
        sys.stdout.write(f"{line}\n")


if __name__ == "__main__":
    main(sys.argv[1:])
