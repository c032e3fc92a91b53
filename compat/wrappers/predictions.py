"""Released predictions. They take rows of runs and texts, while today's predictions take objects."""

from collections.abc import Callable
from math import isnan, nan
from typing import TYPE_CHECKING, Any, NamedTuple

from pandas import DataFrame

from ...agents.conducts import conducts
from ...agents.exchange.exchanges import exchanges
from ...agents.market.traders import traders
from ...agents.market.traders.zero_intelligence import ZeroIntelligence
from ...agents.messages.protocols import protocols
from ...analysis import subjects
from ...analysis.runs import delay_bounds
from ...analysis.runs.setting_columns import Row
from ...analysis.subjects import bargaining, exchange, market, messages, opinions, stores, treaties
from ...analysis.theory.merkle import false_accept
from ...analysis.theory.zero_intelligence import constrained_price
from ...models.bargaining.domains import domains
from ...models.market.valuations import valuations
from ...models.messages.channels import channels
from ...models.openings import openings
from .runs import chosen, rebuild

if TYPE_CHECKING:
    from ...models.catalogue.averaging import Averaging

_pays = exchange.pays  # `pays_of` has a parameter with the name of the module


class Prediction(NamedTuple):
    """The disagreement after k steps: initial * rate^k."""

    initial: float
    rate: float


class _Pair(subjects.Prediction[Any]):
    """An instance of today's class `Prediction` that acts as the named tuple with the same name."""

    def __getattr__(self, name: str) -> Any:
        return getattr(vars(self).get("pair"), name)

    def __getitem__(self, place: Any) -> Any:
        return self.pair[place]

    def __eq__(self, other: object) -> bool:
        return bool(self.pair == other)

    def __repr__(self) -> str:
        return repr(self.pair)


def init_prediction(_: Callable[..., None], self: Any, initial: float, rate: float) -> None:
    """Turn a new instance of today's class `Prediction` into the pair that had this name."""
    self.__class__ = _Pair
    self.pair = Prediction(initial, rate)


def prediction_of(model: "Averaging") -> Prediction | None:
    """Return the spectral prediction for a model that has not made a step; None if there is none."""
    found = opinions.decay(model)
    return None if found is None else Prediction(found.initial, found.rate)


def predict(row: Row) -> Prediction | None:
    """Return the spectral prediction for a run; None if there is none."""
    return prediction_of(rebuild(row))


def _for_row(prediction: subjects.Prediction[Any], model: str, row: Row) -> Any:
    """Return a prediction for one run. The row belongs to `model`, unless it names another one."""
    return prediction.of(DataFrame([{"model": model, **row}])).iloc[0]


def _for_objects(prediction: subjects.Prediction[Any], *arguments: Any) -> Any:
    """Return a prediction. An argument is None if its text is unknown, and the prediction then has its default."""
    is_unknown = any(argument is None for argument in arguments)
    return prediction._otherwise if is_unknown else prediction(*arguments)


def proposer_share_of(row: Row) -> Any:
    """Return the first proposer's share in a legislature; NaN if it is unknown."""
    return _for_row(bargaining.proposer_share, "legislature", {"network": "complete", **row})


def auction_weight(row: Row) -> Any:
    """Return the weight of the bid in the price of sealed offers; NaN in other runs."""
    return _for_row(bargaining.auction_weight, "negotiation", row)


def ratified_of(row: Row) -> Any:
    """Return the probability that a treaty is ratified; NaN if it is unknown."""
    return _for_row(treaties.ratified, "treaty", row)


def wealth_of(row: Row) -> Any:
    """Return the predicted distribution of wealth."""
    return _for_row(exchange.wealth, "exchange", row if row["traitors"] else {**row, "conduct": "misreport"})


def market_of(row: Row) -> Any:
    """Return the prediction for a market. The price of constrained traders assumes that quotes do not stay open."""
    trader = chosen(traders, row["trader"])
    if not isinstance(trader, ZeroIntelligence) or not trader.constrained:
        return _for_row(market.forecast, "market", row)
    # both kinds of traders have a prediction in the same markets
    if isnan(market_of({**row, "trader": "zero-intelligence(constrained=false)"}).efficiency):
        return market.Forecast()
    return market.Forecast(price=constrained_price(valuations.choose(row["valuation"]).build()))


def first_share(first: float, second: float, deadline: float) -> float:
    """Return the first proposer's share of a pie. A deadline of NaN means that there is none."""
    return bargaining.first_share(first, second, None if isnan(deadline) else int(deadline))


def division_of(domain: str, deadline: float) -> bargaining.Division | None:
    """Return the equilibrium division of a pie. A deadline of NaN means that there is none."""
    return bargaining.division(chosen(domains, domain), None if isnan(deadline) else int(deadline))


def is_equilibrium(
    today: Callable[..., bool],
    tactic: Any,
    rivals: Any,
    procedure: Any,
    break_off: float,
    *more: Any,
    **named: Any,
) -> bool:
    """Return whether both parties play the equilibrium, and the negotiation cannot break off."""
    return today(tactic, rivals, procedure, *more, **named) and not break_off


def approval_of(domain: str) -> float:
    """Return the probability that a party approves of a deal that others have chosen; NaN if it is unknown."""
    return treaties.approval(chosen(domains, domain))


def pays_of(exchange: str, conduct: str) -> Any:
    """Return the probability that a traitor pays a coin; None if the theory does not apply."""
    return _for_objects(_pays, chosen(exchanges, exchange), chosen(conducts, conduct), 1)


def ben_or_rounds(protocol: str, n: int, f: int, initial: str) -> Any:
    """Return the mean numbers of rounds of Ben-Or's consensus; NaN for other protocols."""
    return _for_objects(messages.rounds, chosen(protocols, protocol), n, f, chosen(openings, initial))


def proven_bound(protocol: str, f: int) -> Any:
    """Return the smallest number of parties that provably tolerate f traitors; NaN without a proof."""
    return _for_objects(messages.proven_bound, chosen(protocols, protocol), f)


def stability(channel: str) -> Any:
    """Return the time from which a channel keeps a bound on delays, and this bound."""
    return _for_objects(delay_bounds.find_stability, chosen(channels, channel))


def cut_of(protocol: str) -> stores.Cut | None:
    """Return the truncation of hashes in a protocol; None if there is none."""
    return stores.cut(chosen(protocols, protocol))


def false_accepts_of(cut: stores.Cut, hashes: float) -> float:
    """Return the probability that a client accepts a false block after it has computed some hashes."""
    return nan if isnan(hashes) else false_accept(cut.bits, 1 if cut.level == "root" else int(hashes))
