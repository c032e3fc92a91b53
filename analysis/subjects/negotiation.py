"""Negotiations: all offers of single runs, and the gain of an only seller.

To find the offers, the runs are repeated. `bargaining` has the predictions for negotiations.
"""

from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray
from pandas import DataFrame, to_numeric

from ...agents.bargaining.profile import Profile
from ...core.errors import InputError
from ...core.frame_types import BoolSeries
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

# In this file, a `Table` is one session of negotiation, and a domain describes what the parties negotiate about.
# `runs` has a row for each run, and `parties` has the rows of their parties. `asker` names the caller in errors.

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
    def of(cls, table: Table) -> OfferSpace:
        """Return the offer space of a session."""
        bargain = table.bargain
        theory = solve_bargain(bargain)
        points = zip(POINTS, theory.points, strict=True)  # `POINTS` has the names of the solutions
        by_first_utility = np.argsort(theory.frontier[:, 0], kind="stable")
        return cls(
            outcomes=bargain.utilities[:, :2],
            frontier=theory.frontier[by_first_utility, :2],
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
    first_tactics = runs["tactic"].unique()[:_MAX_EXAMPLES]
    runs = runs[runs["tactic"].isin(first_tactics)]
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
    seller_rows_by_run = final_rows[final_rows["side"] == "seller"].groupby("run")
    has_one_seller = runs["run"].map(seller_rows_by_run["party"].nunique()) == 1
    if not has_one_seller.any():
        raise InputError(
            f"{asker} needs runs with exactly one seller",
            "use domain=trade, network=star and roles=\"{0: seller, '*': buyer}\"",
        )

    # A party has a row for each of its sessions, so the only seller has as many rows as there are buyers.
    seller_row_count = runs["run"].map(seller_rows_by_run.size())
    buyer_count = seller_row_count.where(has_one_seller)  # NaN for all other runs

    # A failed run has no parties, so it takes the count of another run with the same market.
    market_settings = [runs[name].astype(str) for name in ("network", "domain", "roles")]
    count_in_same_market = buyer_count.groupby(market_settings).transform("first")
    has_no_parties = ~runs["run"].isin(final_rows["run"])
    buyer_count = buyer_count.mask(has_no_parties, count_in_same_market)

    # Keep only the runs that have a count now.
    buyer_count = buyer_count.dropna()
    runs = runs.loc[buyer_count.index]

    # In a stable outcome, no buyer and seller would both gain by dealing with each other instead. `stable_low` and
    # `stable_high` are a party's lower and higher gain in the two stable outcomes that deferred acceptance
    # finds if one side or the other proposes.
    for new_column, party_column in (("least_stable", "stable_low"), ("most_stable", "stable_high")):
        if party_column in final_rows.columns and final_rows[party_column].notna().any():
            stable_gain = runs["run"].map(seller_rows_by_run[party_column].first())
            runs = runs.assign(**{new_column: stable_gain})
    seller_gain = runs["run"].map(seller_rows_by_run["gain"].sum())
    return runs.assign(buyers=buyer_count.astype(int), seller_gain=seller_gain)


def _read_cost_and_value(domain: object) -> tuple[Any, Any]:
    """Return the cost and the value of a trade without discounting; None for both in other domains."""
    if isinstance(domain, Trade) and domain.discount == 1:
        return domain.cost, domain.value
    return None, None


def with_prices(runs: DataFrame, parties: DataFrame, asker: str) -> DataFrame:
    """Return the trades in which all buyers have the same value, and all sellers the same cost below this value.

    The new columns are the `cost`, the `surplus` of a deal, the number of `sellers`, the mean `price`, and the least
    and the greatest mean price in stable outcomes, `least_stable` and `most_stable`.
    """
    costs_and_values = [_read_cost_and_value(domain) for domain in read_field_values(runs, "domain")]
    # A cost or a value that is not a single number becomes NaN, so that its run is left out.
    numbers = DataFrame(costs_and_values, runs.index).apply(to_numeric, errors="coerce")
    cost, value = numbers.T.to_numpy(float)
    is_suitable: BoolSeries = (cost < value) & runs["capacity"].notna()
    runs = runs.assign(cost=cost, surplus=value - cost)[is_suitable]
    if runs.empty:
        raise InputError(f"{asker} needs roles, a capacity and a domain such as 'trade(value=80, cost=30)'")

    require_rows_and_columns(parties, ("side", "gain", "stable_low"), asker)
    final_rows = select_last_steps(parties)
    buyer_rows = final_rows[final_rows["side"] == "buyer"]
    seller_rows = final_rows[final_rows["side"] == "seller"]
    # A party has a row for each of its sessions, and all these rows have the same range of stable gains.
    buyers = buyer_rows.drop_duplicates(["run", "party"]).groupby("run")
    sellers = seller_rows.drop_duplicates(["run", "party"]).groupby("run")
    # For each new column: the total gain of the sellers, and that of the buyers. The price is lowest if the sellers
    # have their least stable gains and the buyers their greatest.
    gains = {
        "price": (seller_rows.groupby("run")["gain"].sum(), buyer_rows.groupby("run")["gain"].sum()),
        "least_stable": (sellers["stable_low"].sum(), buyers["stable_high"].sum()),
        "most_stable": (sellers["stable_high"].sum(), buyers["stable_low"].sum()),
    }

    # every deal has the same total gain, so the sellers' share of all gains determines the mean price
    for new_column, (seller_gain, buyer_gain) in gains.items():
        seller_share = runs["run"].map(seller_gain / (seller_gain + buyer_gain))
        runs = runs.assign(**{new_column: runs["cost"] + runs["surplus"] * seller_share})

    # A failed run has no parties, so it takes the count of another run with the same market.
    seller_count = runs["run"].map(sellers.size())
    market_settings = [runs[name].astype(str) for name in ("network", "roles")]
    count_in_same_market = seller_count.groupby(market_settings).transform("first")
    seller_count = seller_count.fillna(count_in_same_market)
    return runs.assign(sellers=seller_count.astype("Int64"))
