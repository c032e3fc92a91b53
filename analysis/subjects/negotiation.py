"""Negotiations: all offers of single runs, and the gain of an only seller.

To find the offers, the runs are repeated. `bargaining` has the predictions for negotiations.
"""

from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray
from pandas import DataFrame, to_numeric

from ...agents.bargaining.profile import Profile
from ...core.errors import InputError
from ...experiments.result import Result
from ...models.bargaining.deal_quality import POINTS, solve_bargain
from ...models.bargaining.domains.trade import Trade
from ...models.bargaining.session import Table
from ..runs.frames import require_rows_and_columns, select_last_steps
from ..runs.rebuilding import repeat_run
from ..runs.scenarios import require_finished_runs
from ..runs.setting_columns import Row
from ..runs.stored_fields import read_field_values
from ..styles.style import GREEN, GREY, ORANGE, PURPLE

__all__ = ["SOLUTIONS", "Bids", "OfferSpace", "bids", "examples", "session_of", "with_prices", "with_seller"]

SOLUTIONS = {
    "nash": ("Nash", GREEN, "s"),
    "kalai_smorodinsky": ("Kalai-Smorodinsky", ORANGE, "D"),
    "egalitarian": ("Egalitarian", PURPLE, "^"),
    "utilitarian": ("Utilitarian", GREY, "o"),
}
"""The label, the colour and the matplotlib marker of each bargaining solution."""

_MAX_EXAMPLES = 4  # with more panels, the names of the tactics would not fit


class Bids(NamedTuple):
    """The offers that a party made in a session.

    Parameters
    ----------
    rounds : (offers,)
        The round of each offer.
    outcomes : (offers,)
        The index of each offered outcome.
    """

    rounds: NDArray[np.intp]
    outcomes: NDArray[np.intp]

    def worth(self, profile: Profile) -> NDArray[np.float64]:
        """Return the utility of each offer for a party with the given profile, (offers,)."""
        worth: NDArray[np.float64] = profile.utilities[self.outcomes]
        return worth


class OfferSpace(NamedTuple):
    """The possible agreements of a session, as points. Their coordinates are the utilities of the first two parties.

    Parameters
    ----------
    outcomes : (outcomes, 2)
        All outcomes, in the order of their indices.
    frontier : (k, 2)
        The Pareto frontier for all parties, sorted by the utility of the first party.
    is_curve
        Whether the frontier is a curve, so that it can be drawn as a line. This is true only for two parties.
    solutions : dict of (2,)
        The bargaining solutions that exist. The keys are those of `SOLUTIONS`.
    no_deal : (2,)
        The utilities if there is no deal.
    """

    outcomes: NDArray[np.float64]
    frontier: NDArray[np.float64]
    is_curve: bool
    solutions: dict[str, NDArray[np.float64]]
    no_deal: NDArray[np.float64]

    @classmethod
    def of(cls, table: Table) -> "OfferSpace":
        """Return the offer space of a session."""
        bargain = table.bargain
        theory = solve_bargain(bargain)
        points = zip(POINTS, theory.points, strict=True)
        return cls(
            outcomes=bargain.utilities[:, :2],
            frontier=theory.frontier[np.argsort(theory.frontier[:, 0], kind="stable"), :2],
            is_curve=len(table.nodes) == 2,
            solutions={name: point[:2] for name, point in points if point is not None},
            no_deal=bargain.disagreement[:2],
        )


def session_of(row: Row) -> tuple[Table, tuple[str, str]]:
    """Repeat a run to its end, and return its first session and the names of the session's first two parties.

    Parties without names are called "First party" and "Second party".

    Raises
    ------
    InputError
        If a column is missing, or the row does not describe a valid scenario.
    """
    with repeat_run(row) as model:
        model.run()
    table: Table = model.tables[0]
    if model.network.labels is None:
        return table, ("First party", "Second party")
    return table, (model.label(table.nodes[0]), model.label(table.nodes[1]))


def bids(table: Table, seat: int) -> Bids:
    """Return the offers of one party of a session. `seat` is the index of the party in the session."""
    offers: list[Any] = [(offer.round, offer.outcome) for offer in table.offers if offer.party == seat]
    rounds, outcomes = np.array(offers, dtype=np.intp).reshape(-1, 2).T
    return Bids(rounds, outcomes)


def examples(result: Result) -> DataFrame:
    """Return the first replicate of the runs with the first four tactics of a sweep, as examples.

    If the sweep has runs in which all parties use a tactic, only these runs are examples of this tactic.
    """
    runs = require_finished_runs(
        result, ("tactic", "rivals", "seed", "replicate"), "picking examples of negotiations"
    )
    runs = runs[runs["replicate"] == runs["replicate"].min()]
    runs = runs[runs["tactic"].isin(runs["tactic"].unique()[:_MAX_EXAMPLES])]
    is_self_play = runs["tactic"] == runs["rivals"]
    tactic_has_self_play = is_self_play.groupby(runs["tactic"]).transform("any")
    example_runs: DataFrame = runs[is_self_play | ~tactic_has_self_play]
    return example_runs


def with_seller(runs: DataFrame, parties: DataFrame, asker: str) -> DataFrame:
    """Return the runs that have one seller, with its number of `buyers` and its `seller_gain` from all its deals.

    A seller is a party with the role `seller`. A run that failed has no parties. It is kept if another run with the
    same network, domain and roles has one seller.

    Raises
    ------
    InputError
        If no run has exactly one seller.
    """
    final_rows = select_last_steps(parties)
    seller_rows = final_rows[final_rows["side"] == "seller"].groupby("run")
    has_one_seller = runs["run"].map(seller_rows["party"].nunique()) == 1
    if not has_one_seller.any():
        raise InputError(
            f"{asker} needs runs with exactly one seller; use domain=trade, network=star and "
            "roles=\"{0: seller, '*': buyer}\""
        )

    # A party has a row for each of its sessions, so the only seller has as many rows as there are buyers.
    market_settings = [runs[name].astype(str) for name in ("network", "domain", "roles")]
    buyers = runs["run"].map(seller_rows.size()).where(has_one_seller)
    has_no_parties = ~runs["run"].isin(final_rows["run"])
    buyers = buyers.mask(has_no_parties, buyers.groupby(market_settings).transform("first")).dropna()
    runs = runs.loc[buyers.index]

    # `stable_low` and `stable_high` are the ends of the range of a party's gains in stable outcomes.
    for name, column in (("least_stable", "stable_low"), ("most_stable", "stable_high")):
        if column in final_rows.columns and final_rows[column].count():
            runs = runs.assign(**{name: runs["run"].map(seller_rows[column].first())})
    return runs.assign(buyers=buyers.astype(int), seller_gain=runs["run"].map(seller_rows["gain"].sum()))


def _read_cost_and_value(domain: object) -> tuple[Any, Any]:
    """Return the cost and the value of a trade without discounting; None for both in other domains."""
    if isinstance(domain, Trade) and domain.discount == 1:
        return domain.cost, domain.value
    return None, None


def with_prices(runs: DataFrame, parties: DataFrame, asker: str) -> DataFrame:
    """Return the runs with one value and one lower cost, with their number of `sellers`, mean and stable prices."""
    costs_and_values = [_read_cost_and_value(domain) for domain in read_field_values(runs, "domain")]
    cost, value = DataFrame(costs_and_values, runs.index).apply(to_numeric, errors="coerce").T.to_numpy(float)
    runs = runs.assign(cost=cost, surplus=value - cost)[(cost < value) & runs["capacity"].notna()]
    if runs.empty:
        raise InputError(f"{asker} needs roles, a capacity and a domain such as 'trade(value=80, cost=30)'")

    require_rows_and_columns(parties, ("side", "gain", "stable_low"), asker)
    final_rows = select_last_steps(parties)
    buyer_rows = final_rows[final_rows["side"] == "buyer"]
    seller_rows = final_rows[final_rows["side"] == "seller"]
    # A party has a row for each of its sessions, and all these rows have the same range of stable gains.
    buyers = buyer_rows.drop_duplicates(["run", "party"]).groupby("run")
    sellers = seller_rows.drop_duplicates(["run", "party"]).groupby("run")
    # For each new column: the total gain of the sellers, and that of the buyers.
    gains = {
        "price": (seller_rows.groupby("run")["gain"].sum(), buyer_rows.groupby("run")["gain"].sum()),
        "least_stable": (sellers["stable_low"].sum(), buyers["stable_high"].sum()),
        "most_stable": (sellers["stable_high"].sum(), buyers["stable_low"].sum()),
    }

    # every deal has the same total gain, so the sellers' share of all gains determines the mean price
    shares = {
        name: runs["run"].map(seller_gain / (seller_gain + buyer_gain))
        for name, (seller_gain, buyer_gain) in gains.items()
    }
    runs = runs.assign(**{name: runs["cost"] + runs["surplus"] * share for name, share in shares.items()})

    seller_count = runs["run"].map(sellers.size())  # failed runs have no parties
    market_settings = [runs[name].astype(str) for name in ("network", "roles")]
    seller_count = seller_count.fillna(seller_count.groupby(market_settings).transform("first"))
    return runs.assign(sellers=seller_count.astype("Int64"))
