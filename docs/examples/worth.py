"""The search for best replies in "What is a ledger worth?": python docs/examples/worth.py [--days N].

The script spreads each day's price once for each conduct on the traitors' menu, and stores the entries. Expected
welfare depends only on the errors of beliefs, so the search needs neither further ledgers nor any bargaining. Beliefs
are fitted on half of the days, and measured on the others. The results are worth.csv and worth.png.

The 95 % intervals treat each day as one observation, and hold the fitted beliefs fixed. They are only rough where few
days cause all errors, as for `signed-quorum` with nine traitors.

Wary buyers' regret, the worth that they would gain by refitting their beliefs to the measured days, is below 0.01.
The exception is 18 traitors who want to do harm: buyers then all but ignore averages and votes, which leaves the
traitors nearly indifferent, and the regret against their choice reaches 0.35.
"""

from argparse import ArgumentParser
from typing import NamedTuple

import accord
import numpy as np
import pandas as pd
import seaborn as sns
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from scipy.optimize import isotonic_regression

# the colour and the marker of each mechanism, as in the figure of the study `mechanisms`
LOOKS = {
    "averaging": ("#D55E00", "v"),
    "trimmed-averaging": ("#E69F00", "^"),
    "quorum": ("#009E73", "s"),
    "signed-quorum": ("#0072B2", "D"),
    "merkle": ("#000000", "o"),
}
MECHANISMS = tuple(LOOKS)
DIFFERENCE = "averaging minus quorum"
NETWORK = "torus(rows=6, columns=6)"
WITNESSES = 13
TRAITORS = (1, 3, 6, 9, 12, 18)
# say 100, say 0, announce the truth, or follow the mechanism
MENU = ("stubborn(value=100)", "stubborn(value=0)", "misreport(factor=1)", "honest")
PANELS = {
    ("credulous", "sellers"): "Credulous buyers,\ntraitors serve the sellers",
    ("wary", "sellers"): "Wary buyers,\ntraitors serve the sellers",
    ("wary", "harm"): "Wary buyers,\ntraitors only want to do harm",
}

# Entries are rounded to the integers from 0 to 100. Beliefs are an array with one price for each entry.
MISSING = 101
CREDULOUS = np.append(np.arange(101.0), 50)


class Visits(NamedTuple):
    """The visits of all buyers on several days."""

    day: np.ndarray  # (visits,), counted from 0
    price: np.ndarray  # (visits,)
    entries: np.ndarray  # (conducts, visits)


def record_visits(mechanism: str, traitors: int, seeds: range) -> Visits:
    """Return the entries under each conduct. Each seed is a day with new traitors and witnesses."""
    days, prices, entries = [], [], []
    for day, seed in enumerate(seeds):
        price = 100 * (day + 0.5) / len(seeds)  # evenly spaced prices reduce the noise
        town = accord.Society(network=NETWORK, traitors=traitors, rng=seed)
        witnesses = town.random.sample(town.at, WITNESSES)
        liars = town.agents.select(lambda agent: agent.is_traitor)

        ledgers = []
        for conduct in MENU:
            liars.set("conduct", conduct)
            ledgers.append(town.spread(price, witnesses, mechanism, prices=(0, 100)))

        for buyer in town.at:
            if buyer not in liars and buyer not in witnesses:
                days.append(day)
                prices.append(price)
                entries.append(
                    [MISSING if ledger[buyer] is None else round(ledger[buyer]) for ledger in ledgers]
                )
    return Visits(np.array(days), np.array(prices), np.array(entries).T)


def choose_entries(visits: Visits, beliefs: np.ndarray, motive: str) -> np.ndarray:
    """Return each visit's entry if the traitors choose each day's best conduct; in a tie, the first on the menu."""
    believed = beliefs[visits.entries]
    # the sellers' gain is proportional to the squared belief, and the lost welfare to the squared error
    payoffs = believed**2 if motive == "sellers" else (believed - visits.price) ** 2
    daily_payoffs = [np.bincount(visits.day, row) for row in payoffs]
    best = np.argmax(np.round(daily_payoffs, 6), axis=0)  # rounding errors must not break ties
    return np.choose(best[visits.day], visits.entries)


def tally_entries(entries: np.ndarray, prices: np.ndarray) -> np.ndarray:
    """Return two rows: how often each entry occurs, and the sum of the prices behind it."""
    counts = np.bincount(entries, minlength=MISSING + 1)
    sums = np.bincount(entries, prices, minlength=MISSING + 1)
    return np.array([counts, sums])


def fit_beliefs(tally: np.ndarray) -> np.ndarray:
    """Return the beliefs with the least squared error among those that never fall as the entry rises."""
    counts, sums = tally
    prior = 1e-9  # an entry that never occurred is taken at face value, as far as the order permits
    weights = counts + prior
    beliefs = (sums + prior * CREDULOUS) / weights
    beliefs[:MISSING] = isotonic_regression(beliefs[:MISSING], weights=weights[:MISSING]).x
    return beliefs


def search_beliefs(visits: Visits, motive: str, turns: int = 200) -> np.ndarray:
    """Return wary beliefs by fictitious play: buyers reply to all past choices, and give later ones more weight."""
    beliefs = CREDULOUS
    tally = np.zeros((2, MISSING + 1))
    for turn in range(1, turns + 1):
        entries = choose_entries(visits, beliefs, motive)
        tally += turn * tally_entries(entries, visits.price)
        beliefs = fit_beliefs(tally)
    return beliefs


def sum_errors(visits: Visits, believed: np.ndarray | float) -> np.ndarray:
    """Return the sum of the squared errors on each day."""
    return np.bincount(visits.day, (believed - visits.price) ** 2)


def estimate_ratio(gains: np.ndarray, possible: np.ndarray) -> dict[str, float]:
    """Return the ratio of two totals with its 95 % interval, by the delta method. Each day is one observation."""
    ratio = gains.sum() / possible.sum()
    residuals = gains - ratio * possible
    margin = 1.96 * residuals.std(ddof=1) * np.sqrt(len(gains)) / possible.sum()
    return {"worth": ratio, "low": ratio - margin, "high": ratio + margin}


def compare_mechanisms(traitors: int, days: int, mechanisms: tuple[str, ...] = MECHANISMS) -> pd.DataFrame:
    """Return the worth of each mechanism in each panel, and the paired difference of averaging and quorum."""
    training = {name: record_visits(name, traitors, range(days)) for name in mechanisms}
    measured = {name: record_visits(name, traitors, range(days, 2 * days)) for name in mechanisms}
    without_ledger = sum_errors(measured["quorum"], 50)  # all mechanisms have the same visits

    rows = []
    for buyers, motive in PANELS:
        setting = {"traitors": traitors, "buyers": buyers, "motive": motive}
        gains = {}
        for name, visits in measured.items():
            beliefs = search_beliefs(training[name], motive) if buyers == "wary" else CREDULOUS
            entries = choose_entries(visits, beliefs, motive)
            errors = sum_errors(visits, beliefs[entries])
            gains[name] = without_ledger - errors

            row = setting | {"mechanism": name} | estimate_ratio(gains[name], without_ledger)
            hindsight = fit_beliefs(tally_entries(entries, visits.price))
            avoidable = errors - sum_errors(visits, hindsight[entries])
            row["regret"] = avoidable.sum() / without_ledger.sum()
            row["false_share"] = measure_false_share(visits)
            rows.append(row)

        difference = estimate_ratio(gains["averaging"] - gains["quorum"], without_ledger)
        rows.append(setting | {"mechanism": DIFFERENCE} | difference)
    return pd.DataFrame(rows)


def measure_false_share(visits: Visits) -> float:
    """Return the share of entries that are false if the traitors say 100."""
    entries = visits.entries[0]
    return np.mean((entries != MISSING) & (abs(entries - visits.price) > 1))


def draw_panel(ax: Axes, table: pd.DataFrame) -> None:
    """Draw a line with its interval for each mechanism."""
    for name, (colour, marker) in LOOKS.items():
        line = table[table["mechanism"] == name]
        label = "Merkle proofs" if name == "merkle" else name.replace("-", " ").capitalize()
        ax.plot(line["traitors"], line["worth"], color=colour, marker=marker, markersize=5, label=label)
        ax.fill_between(line["traitors"], line["low"], line["high"], color=colour, alpha=0.2, linewidth=0)

    ax.axhline(0, color="grey", linestyle="--", linewidth=1, zorder=0)
    ax.set(xlabel="Traitors among 36 agents", xticks=TRAITORS, ylim=(-0.6, 1.07))
    sns.despine(ax=ax)


def draw_figure(table: pd.DataFrame) -> Figure:
    """Draw the three panels, with the closed form for false entries in the middle one."""
    figure = Figure(figsize=(9.5, 4.2), layout="constrained")
    axes = figure.subplots(1, 3, sharey=True)
    panels = table.groupby(["buyers", "motive"])
    for ax, (setting, title) in zip(axes, PANELS.items(), strict=True):
        draw_panel(ax, panels.get_group(setting))
        ax.set_title(title)

    left, middle, _ = axes
    left.set_ylabel("Worth (0: no ledger, 1: perfect ledger)")
    lowest = table.loc[table["mechanism"] != DIFFERENCE, "worth"].min()
    left.text(0.5, -0.5, f"Worse than\nno ledger,\ndown to ${lowest:.1f}$", size=9)
    figure.legend(*left.get_legend_handles_labels(), loc="outside lower center", ncols=5, frameon=False)

    votes = panels.get_group(("wary", "sellers")).query("mechanism in ['quorum', 'signed-quorum']")
    share = votes["false_share"]
    predicted = 1 - 4 * share / (1 + np.sqrt(share)) ** 2
    middle.scatter(votes["traitors"], predicted, s=110, facecolor="none", edgecolor="black", linewidth=0.7)
    middle.text(
        0.5, -0.5, "Circles: $1-4q/(1+\\sqrt{q})^2$, if traitors\ncan falsify a share $q$ of entries", size=9
    )
    return figure


if __name__ == "__main__":
    parser = ArgumentParser(description="Write worth.csv and worth.png to the current folder.")
    parser.add_argument(
        "--days", type=int, default=500, help="days to fit beliefs, and as many to measure them"
    )
    days = parser.parse_args().days
    if days < 2:
        parser.error("an interval needs at least 2 days")

    results = pd.concat([compare_mechanisms(traitors, days) for traitors in TRAITORS])
    results.round(4).to_csv("worth.csv", index=False)
    draw_figure(results).savefig("worth.png", dpi=150)
