"""Shares: what each party gets, as bars. The parties are legislators, countries, traders or power stations."""

from typing import Any

import numpy as np

from ..drawing.style import BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION
from ..labels import axis_label, number, party_name, plural
from .plots import NAMED, Axis, Mark, Plot, rows, some

__all__ = ["gained", "holdings", "membership", "proposal", "schedule"]

_POINTS = 200  # largest number of points in a line
_LIARS = 3  # largest number of lies in the key


def _sides(model: Any) -> dict[str, Any]:
    lies = np.isin(np.arange(model.network.n), model.traitors)
    return {"Honest party": (BLUE, ~lies), "Traitor": (VERMILION, lies)}


def _course(title: str, name: str, marks: list[Mark], steps: int, *also: float, counts: bool = False) -> Plot:
    values = np.concatenate([also, *(each.xy[:, 1] for each in marks)])
    along = Axis("Step", 0, 1.03 * max(steps, 4), counts=True)
    return Plot(title, along, Axis.around(name, values)._replace(counts=counts), marks)


def _by_step(values: Any) -> Any:
    return [(at, values[at]) for at in some(len(values), _POINTS).tolist()]


def gained(model: Any) -> Plot:
    """Return the gains of the parties, compared with no deal."""
    name = axis_label("Gain", model.shared_party_outcomes["gain"].unit)
    theory: Any = [("diamond", "Theory, if nobody lies", GREY, model.dues())]
    return rows("What each party has gained", name, model, model.gains(), _sides(model), theory)


def proposal(model: Any) -> list[Plot]:
    """Return the latest proposal of a legislature with its votes, and the votes for all proposals if several failed."""
    n, made, weights = model.network.n, model.proposals, model.continuation.weights.tolist()
    least = 100 * model.scenario.demand * model.continuation.after(max(len(made) - 1, 0))
    title, kinds, shares = f"No proposal yet; it needs {plural(model.quota, 'vote')}", {}, np.zeros(n)
    notes = dict.fromkeys(range(n), " %")
    if made:
        latest, proposes = made[-1], np.arange(n) == made[-1].proposer
        title = f"Proposal {len(made)} {'passes' if model.passed else 'fails'} with "
        title += f"{plural(model.count(latest.votes), 'vote')}; it needs {model.quota}"
        shares, least = 100 * latest.shares, np.where(proposes, np.nan, least)
        kinds = {
            "Proposer": (GREEN, proposes),
            "Votes yes": (BLUE, latest.votes & ~proposes),
            "Votes no": (GREY, ~latest.votes),
        }
        is_due = proposes | (shares >= least - 1e-6)
        notes = {
            node: f" %, {'yes' if vote else 'no'}" + " by mistake" * bool(vote != is_due[node])
            for node, vote in enumerate(latest.votes.tolist())
        }
    asked: Any = [("diamond", "Least share that it wants", ORANGE, least)]
    bars = rows(title, "Share (%)", model, shares, kinds, asked, role="member", notes=notes)
    if set(weights) != {1} and n <= NAMED:
        names = [f"{name} ({plural(each, 'vote')})" for name, each in zip(bars.y.names, weights, strict=True)]
        bars = bars._replace(y=Axis("", names=names))
    if len(made) < 2:
        return [bars]
    votes = [(at + 1, model.count(made[at].votes)) for at in some(len(made), _POINTS).tolist()]
    marks = [
        Mark("dashed", "Votes needed", GREY, [(0, model.quota), (max(len(made), 4), model.quota)]),
        Mark("dot", "Votes for a proposal", BLUE, votes, size=0.7),
    ]
    failed = plural(len(made) - bool(model.passed), "proposal")
    return [bars, _course(f"{failed} failed", "Votes", marks, len(made), 0, sum(weights), counts=True)]


def membership(model: Any) -> list[Plot]:
    """Return who is in a coalition and who is out, with the payoffs, and the number of members in each step."""
    columns = model.party_columns()
    inside, sizes = columns["member"], [len(each) for each in model.memberships]
    compared: Any = [
        ("diamond", "No cooperation", ORANGE, columns["payoff_alone"]),
        ("diamond", "Full cooperation", GREEN, columns["payoff_full"]),
    ]
    title = f"Step {model.clock}: the treaty has {plural(sizes[-1], 'member')} among {len(inside)} countries"
    kinds = {"Member": (BLUE, inside), "Outside": (GREY, ~inside)}
    notes = {node: ", in" if member else ", out" for node, member in enumerate(inside.tolist())}
    bars = rows(title, "Payoff", model, columns["payoff"], kinds, compared, role="country", notes=notes)
    marks = [Mark("line", "", BLUE, _by_step(sizes)), Mark("dot", "", BLUE, [(model.clock, sizes[-1])])]
    story = "Some countries still want to join or leave" if model.movers else "Nobody wants to join or leave"
    return [bars, _course(story, "Members", marks, model.clock, 0, len(inside), counts=True)]


def holdings(model: Any) -> list[Plot]:
    """Return the wealth in an exchange of money and its inequality, or the prices and gains in an exchange of goods."""
    broken = f"; {plural(model.breached, 'broken deal')}" * bool(model.breached)
    if model.rule.priced:
        rates, price = model.opinions, model.outcome()["walras_price"]
        rates = np.where(np.isfinite(rates), rates, np.nan)
        theory: Any = [("diamond", "Theory, if nobody lies", GREY, np.full(len(rates), price))]
        title = f"Step {model.clock}: what the first good is truly worth to each party{broken}"
        return [
            rows(title, "Worth (units of the second good)", model, rates, _sides(model), theory),
            gained(model),
        ]
    wealth = model.wealth
    start: Any = [("diamond", "At the start", GREY, wealth - model.gains())]
    title = f"Step {model.clock}: the richest has {number(wealth.max(), short=True)}, the poorest {number(wealth.min(), short=True)}{broken}"
    bars, ginis = rows(title, "Money", model, wealth, _sides(model), start), model.step_columns()["gini"]
    if np.isnan(ginis).all():
        return [bars]
    line = [Mark("line", "", PURPLE, _by_step(ginis))]
    return [
        bars,
        _course(
            "Inequality: 0 if all are equal, 1 if one has all", "Gini coefficient", line, model.clock, 0, 1
        ),
    ]


def schedule(model: Any) -> list[Plot]:
    """Return the power of each unit of a dispatch next to the cheapest schedule, and the prices in each step."""
    power, gap = model.delivered, round(model.mismatch, 1)
    met = (
        "the demand is met"
        if not gap
        else f"{number(abs(gap), short=True)} MW too {'much' if gap > 0 else 'little'}"
    )
    true, claimed = (each.marginal(model.powers[-1]) for each in (model.units, model.claimed))
    notes = dict.fromkeys(np.flatnonzero(power != model.powers[-1]).tolist(), ", breaks the deal")
    best: Any = [("diamond", "Cheapest schedule", GREY, model.best.powers)]
    bars = rows(
        f"Step {model.clock}: {met}",
        "Power (MW)",
        model,
        power,
        _sides(model),
        best,
        role="unit",
        notes=notes,
    )
    liars = np.flatnonzero(~np.isclose(true, claimed)).tolist()
    for node in liars[:_LIARS] if len(power) <= NAMED else ():
        lie = f"{party_name(model.label(node), 'unit')} claims a cost of "
        lie += f"{number(claimed[node], short=True)}, truly {number(true[node], short=True)}"
        bars.marks.append(Mark("ring", lie, VERMILION, [(power[node], node)], size=0.6))
    steps = some(len(model.prices), _POINTS // 2).tolist()
    prices, marks = np.array([*(model.prices[at] for at in steps), np.full(len(power), np.nan)]), []
    for name, (colour, has) in _sides(model).items():
        units = np.flatnonzero(has)
        lines = [np.column_stack([[*steps, np.nan], prices[:, each]]) for each in units[some(len(units), 12)]]
        marks.append(Mark("line", name, colour, lines, size=0.7))
        marks.append(Mark("dot", "", colour, [line[-2] for line in lines], size=0.6))
    marks.append(
        Mark("dashed", "Price of the cheapest schedule", GREY, [(at, model.optima[at].price) for at in steps])
    )
    title = f"The median price is {number(model.price, short=True)}; the best is {number(model.best.price, short=True)}"
    return [bars, _course(title, "Price (money/MWh)", marks, model.clock)]
