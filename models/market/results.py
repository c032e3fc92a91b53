"""The columns of markets that follow from the prices of their deals and from the gains of their traders."""

from dataclasses import dataclass, field
from math import nan
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...core.columns import Column
from .groups import means, spreads, sums
from .supply_demand import alphas

__all__ = [
    "OUTCOMES",
    "STEP_OUTCOMES",
    "STRETCH",
    "TOTALS_NOTE",
    "Benchmark",
    "Results",
    "Totals",
    "early_periods",
]

Values = NDArray[np.float64]
Totals = dict[str, NDArray[Any]]

STRETCH = 10_000
"""The number of periods that are summed at once. A sweep can then forget them."""

TOTALS_NOTE = "Totals cover all periods."

OUTCOMES: dict[str, Column] = {
    "trades": Column(
        "int64", "units", "units traded", title="Number of units traded", worse="neither", note=TOTALS_NOTE
    ),
    "efficiency": Column.of_number(
        "surplus as a share of the greatest surplus that is possible if every buyer can deal with every seller; "
        "gains that the price grid prevents count as lost; missing if no surplus is possible",
        title="Allocative efficiency",
        worse="lower",
        note="Efficiency is the realised share of the greatest possible surplus.",
    ),
    "surplus": Column.of_value(
        "value of the units bought minus cost of the units sold; it includes the tax revenue",
        title="Total surplus (monetary units)",
        worse="lower",
        note=TOTALS_NOTE,
    ),
    "price": Column.of_money(
        "mean price of the deals that both parties honoured; missing if there are no such deals",
        title="Mean transaction price (monetary units)",
        worse="neither",
    ),
    "price_at_end": Column.of_money(
        "`price` in the last tenth of the periods, rounded up to whole periods; it shows what traders have learned",
        title="Mean price in final periods (monetary units)",
        worse="neither",
    ),
    "equilibrium_price": Column.of_money(
        "price at which supply meets demand; it includes the tax, and a ceiling, floor or reserve price limits it; "
        "if values change, mean over periods, weighted by their equilibrium quantities",
        title="Equilibrium price (monetary units)",
        worse="neither",
    ),
    "alpha": Column(
        "float64",
        "%",
        "Smith's alpha: root mean squared difference between the prices of deals and the equilibrium price, in "
        "percent of the equilibrium price; missing without deals, or if the equilibrium price is not positive",
        title="Smith's α (%)",
        worse="higher",
        definition="root mean squared difference between the prices of deals and the equilibrium price, in "
        "percent of the equilibrium price",
        note="Smith's α is the root mean square deviation of prices from equilibrium.",
    ),
    "profit_dispersion": Column.of_value(
        "root mean squared difference between traders' gains and their equilibrium gains; mean over periods",
        title="Profit dispersion (monetary units)",
        worse="higher",
        is_magnitude=True,
        note="Profit dispersion is the root mean square deviation of gains from equilibrium.",
    ),
    "shouts_made": Column(
        "int64",
        "shouts",
        "number of turns that traders had to name a price; the continuous double auction also counts silent turns, "
        "whereas a call auction counts the submitted orders",
        title="Number of turns to quote",
        worse="neither",
    ),
    "revenue": Column.of_money(
        "money that the sellers received in all periods, after tax",
        title="Sellers' revenue after tax (monetary units)",
        worse="neither",
        note=TOTALS_NOTE,
    ),
    "tax_revenue": Column.of_money(
        "tax on all units traded; stolen payments and units are untaxed",
        title="Tax revenue (monetary units)",
        worse="neither",
        note=TOTALS_NOTE,
    ),
    "deadweight_loss": Column.of_value(
        "surplus that ceiling, floor, reserve price and tax destroy in theory, if the best units trade",
        title="Theoretical deadweight loss (monetary units)",
        worse="neither",
        is_magnitude=True,
    ),
    "realised_loss": Column.of_value(
        "greatest surplus without interventions minus `surplus`",
        title="Realised loss of surplus (monetary units)",
        worse="higher",
        is_magnitude=True,
    ),
    "network_surplus": Column.of_value(
        "greatest surplus that the links of the network permit, without interventions and bans; sum over the periods",
        title="Greatest surplus within the network (monetary units)",
        worse="neither",
    ),
    "network_efficiency": Column.of_number(
        "`surplus` as a share of `network_surplus`; missing if the network permits no surplus",
        title="Efficiency within the network",
        worse="lower",
    ),
    "buyer_surplus": Column.of_value(
        "gain of all buyers together in all periods, including traitors",
        title="Buyers' surplus (monetary units)",
        worse="neither",
        note=TOTALS_NOTE,
    ),
    "seller_surplus": Column.of_value(
        "gain of all sellers together in all periods, including traitors, after tax",
        title="Sellers' surplus (monetary units)",
        worse="neither",
        note=TOTALS_NOTE,
    ),
}
"""The columns that only markets have, for the frame `runs`."""

STEP_OUTCOMES: dict[str, Column] = {
    "disagreement": Column.of_money(
        "highest minus lowest price of the period's deals; 0 without deals",
        title="Range of transaction prices (monetary units)",
    ),
    "price": Column.of_money(
        "mean price of the period's deals; missing without deals",
        title="Mean transaction price (monetary units)",
    ),
    "alpha": Column(
        "float64",
        "%",
        "Smith's alpha of the period; missing without deals, or if the equilibrium price is not positive",
        title="Smith's α (%)",
    ),
    "efficiency": Column.of_number(
        "surplus of the period as a share of the greatest possible surplus; missing at step 0, or if no surplus "
        "is possible",
        title="Allocative efficiency",
    ),
    "trades": Column(
        "int64", "units", "units traded in the period", title="Number of units traded per period"
    ),
    "equilibrium_price": Column.of_money(
        "equilibrium price of the period; it includes the tax, and a ceiling, floor or reserve price limits it; "
        "missing at step 0",
        title="Equilibrium price (monetary units)",
    ),
    "equilibrium_quantity": Column(
        "int64",
        "units",
        "greatest number of units that trade at this price",
        title="Equilibrium quantity (units)",
    ),
    "equilibrium_surplus": Column.of_value(
        "surplus of the period's equilibrium; it includes the tax revenue",
        title="Equilibrium surplus per period (monetary units)",
    ),
    "deadweight_loss": Column.of_value(
        "surplus that ceiling, floor, reserve price and tax destroy in theory in the period",
        title="Theoretical deadweight loss per period (monetary units)",
        is_magnitude=True,
    ),
    "realised_loss": Column.of_value(
        "greatest surplus without interventions minus the period's surplus",
        title="Realised loss of surplus per period (monetary units)",
        is_magnitude=True,
    ),
}
"""The columns for the frame `steps`."""


class Benchmark(NamedTuple):
    """The equilibria of some runs. k is the number of finished periods, or 1 if all periods have the same equilibrium.

    Parameters
    ----------
    due : (runs, k, n)
        The gain of each trader in the period.
    price, quantity, surplus : (runs, k)
        The equilibrium under the interventions.
    greatest : (runs, k)
        The surplus without interventions.
    linked : (runs, k) or None
        The same, if only neighbours can deal; None if all traders can.
    """

    due: Values
    price: Values
    quantity: NDArray[np.intp]
    surplus: Values
    greatest: Values
    linked: Values | None = None

    @staticmethod
    def total(each: Values, periods: int) -> Values:
        """Return the sum of a field over all finished periods."""
        # A field with a single column has the same value in all periods.
        summed: Values = each[:, 0] * periods if each.shape[1] == 1 else each.sum(axis=1)
        return summed


@dataclass(frozen=True)
class Results:
    """The prices and gains of one or several runs with the same number of traders and of periods.

    Parameters
    ----------
    paid : (d,)
        The prices of the honoured deals of all runs, sorted by run, period and time.
    trades : (runs, periods)
        The number of these deals in each finished period.
    gained : (runs, periods, n)
        The total gain of each trader at the end of each finished period.
    benchmark
        The equilibria.
    shouted : (runs,)
        Number of shouts.
    revenue : (runs,)
        The money that the sellers received.
    tax
        The tax for each unit.
    early
        The number of these periods that do not count for `price_at_end`.
    earlier, start
        The `totals` of the periods before these, and the total gain of each trader at their end.
    buys : (n,)
        True for buyers, False for sellers.
    """

    paid: Values
    trades: NDArray[np.intp]
    gained: Values
    benchmark: Benchmark
    shouted: NDArray[np.intp]
    revenue: Values
    tax: float = 0.0
    early: int = 0
    earlier: Totals = field(default_factory=dict)
    start: Values | float = 0.0
    buys: NDArray[np.bool_] | bool = True

    def totals(self) -> Totals:
        """Return the sums over these periods and all earlier ones, from which the outcomes follow."""
        runs, periods, n = self.gained.shape
        theory = self.benchmark
        trades = self.trades.sum(axis=1)

        # The late periods are those that count for `price_at_end`.
        is_late_period = np.arange(periods) >= self.early
        late_trades = self.trades[:, is_late_period].sum(axis=1)
        is_late_deal = np.repeat(np.tile(is_late_period, runs), self.trades.ravel())

        # The profit dispersion compares each trader's gain in a period with its gain in equilibrium.
        initial_gains = np.broadcast_to(self.start, (runs, 1, n))
        period_gains = np.diff(self.gained, axis=1, prepend=initial_gains)
        dispersion_by_period = np.sqrt(((period_gains - theory.due) ** 2).mean(axis=2))

        # `sums(values, counts)` splits the values into groups of these sizes, here one for each run, and sums each.
        network_surplus = theory.greatest if theory.linked is None else theory.linked
        totals = {
            "periods": np.full(runs, periods),
            "trades": trades,
            "paid": sums(self.paid, trades),
            "late_trades": late_trades,
            "late_paid": sums(self.paid[is_late_deal], late_trades),
            "dispersion": dispersion_by_period.sum(axis=1),
            "due": theory.total(theory.due, periods),
            "greatest": theory.total(theory.greatest, periods),
            "linked": theory.total(network_surplus, periods),
            "deadweight": theory.total(theory.greatest - theory.surplus, periods),
        }

        # Smith's alpha needs the error of each price. Only if the equilibrium changes between periods, the totals have
        # the keys "quantity", "prices" and "turnover", and the errors are relative to the price of each period.
        has_constant_equilibrium = theory.price.shape[1] == 1 and "quantity" not in self.earlier
        if has_constant_equilibrium:
            errors = self.paid - np.repeat(theory.price[:, 0], trades)
        else:
            prices = np.where(theory.price > 0, theory.price, nan)
            errors = self.paid / np.repeat(prices.ravel(), self.trades.ravel()) - 1
            totals["quantity"] = theory.quantity.sum(axis=1)
            totals["prices"] = theory.price.sum(axis=1)
            totals["turnover"] = (theory.price * theory.quantity).sum(axis=1)
        totals["squares"] = sums(errors**2, trades)

        if not self.earlier:
            return totals
        return {name: self.earlier[name] + total for name, total in totals.items()}

    def outcomes(self) -> dict[str, NDArray[Any]]:
        """Return the values of `OUTCOMES`. Each array has one value for each run."""
        total = self.totals()
        trades, greatest = total["trades"], total["greatest"]
        taxes = trades * self.tax
        # These are the gains after the last period, (runs, n). The sum over a slice gives zeros if no period has ended.
        gains = self.gained[:, -1:].sum(axis=1)
        surplus = gains.sum(axis=1) + taxes

        has_changing_equilibrium = "quantity" in total
        if has_changing_equilibrium:
            # Weight the price of each period by its quantity. If all quantities are 0, take the plain mean.
            weighted_mean = _divide_or_nan(total["turnover"], total["quantity"])
            plain_mean = total["prices"] / total["periods"]
            equilibrium_price = np.where(total["quantity"], weighted_mean, plain_mean)
            error_scale = np.ones(len(trades))  # the errors are already relative
        else:
            equilibrium_price = self.benchmark.price[:, 0]
            error_scale = np.maximum(equilibrium_price, 0)  # alpha is missing if the price is not positive
        root_mean_squared_error = np.sqrt(_divide_or_nan(total["squares"], trades))

        return {
            "trades": trades,
            "efficiency": _divide_or_nan(surplus, greatest),
            "surplus": surplus,
            "price": _divide_or_nan(total["paid"], trades),
            "price_at_end": _divide_or_nan(total["late_paid"], total["late_trades"]),
            "equilibrium_price": equilibrium_price,
            "alpha": _divide_or_nan(100 * root_mean_squared_error, error_scale),
            "profit_dispersion": _divide_or_nan(total["dispersion"], total["periods"]),
            "shouts_made": self.shouted,
            "revenue": self.revenue,
            "tax_revenue": taxes,
            "deadweight_loss": total["deadweight"],
            "realised_loss": greatest - surplus,
            "network_surplus": total["linked"],
            "network_efficiency": _divide_or_nan(surplus, total["linked"]),
            "buyer_surplus": np.where(self.buys, gains, 0).sum(axis=1),
            "seller_surplus": np.where(self.buys, 0, gains).sum(axis=1),
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return the step numbers and the values of `STEP_OUTCOMES`, (runs, periods + 1)."""
        theory = self.benchmark
        runs, periods = self.trades.shape

        def prepend_step_0(values: NDArray[Any], initial: float = 0) -> NDArray[Any]:
            """Return the values of all periods after a value for step 0."""
            column = np.full((runs, periods + 1), initial, dtype=values.dtype)
            column[:, 1:] = values
            return column

        trades = prepend_step_0(self.trades)
        prices = prepend_step_0(theory.price, nan)
        # `spreads`, `means` and `alphas` split the prices paid into groups of these sizes.
        counts = trades.ravel()
        period_gains = np.diff(self.gained.sum(axis=2), axis=1, prepend=np.sum(self.start))
        surplus = period_gains + self.trades * self.tax

        columns = {
            "step": np.tile(np.arange(periods + 1), runs),
            "disagreement": spreads(self.paid, counts),
            "price": means(self.paid, counts),
            "alpha": alphas(self.paid, counts, prices.ravel()),
            "efficiency": prepend_step_0(_divide_or_nan(surplus, theory.greatest), nan),
            "trades": trades,
            "equilibrium_price": prices,
            "equilibrium_quantity": prepend_step_0(theory.quantity),
            "equilibrium_surplus": prepend_step_0(theory.surplus),
            "deadweight_loss": prepend_step_0(theory.greatest - theory.surplus),
            "realised_loss": prepend_step_0(theory.greatest - surplus),
        }
        return {name: column.reshape(trades.shape) for name, column in columns.items()}


def early_periods(periods: int) -> int:
    """Return the number of periods before the last tenth of a run.

    >>> early_periods(5), early_periods(1000)
    (4, 900)
    """
    return periods * 9 // 10


def _divide_or_nan(parts: Values, wholes: Values) -> Values:
    """Return the quotients; NaN where the divisor is 0."""
    shares: Values = np.divide(parts, wholes, out=np.full(parts.shape, nan), where=wholes != 0)
    return shares
