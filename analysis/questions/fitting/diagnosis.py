"""Diagnosis: the comparison of a fitted setting with the data, and the warnings that follow from it."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd
from scipy.special import chdtrc, stdtr

from ..ranges import Range
from ..tally import describe_tally, has_gaps
from .settings import Setting
from .surface import Floats
from .waves import Condition, Explored

__all__ = ["FITS", "UNBIASED", "UNDETERMINED", "bias_of", "check_of", "p_value", "table_of", "warnings_of"]

FITS = 0.01
"""A setting fits if its p-value is at least this number, and if it has no bias."""
UNBIASED = 0.04
"""The least p-value of a setting without bias. Both tests together reject up to about 5 % of the true models."""
UNDETERMINED = 0.3
"""The data do not determine a parameter if its interval excludes less than this share of its range."""

_FREEDOM = 40  # of the scatter of the runs near a place, which is an estimate
_ENDS = (0.025, 0.975)
_TRADE_OFF = 0.5  # least rank correlation of two parameters that trade off
_EDGE = 0.025  # share of a range that counts as its end
_PLAUSIBLE = 0.15  # density at the ends of a normal 95 % interval, as a share of the greatest density
_ROUNDING = 1e-10  # simulated values below this share of the observed one are zero, which has no unit
_EXCESS = 1.5  # least ratio between the scatter of groups and that of runs that is reported


def table_of(setting: Setting, draws: Floats) -> pd.DataFrame:
    """Return the median and the 95 % interval of each free parameter, for places that are drawn from the posterior."""
    marks = np.quantile(draws, (0.5, *_ENDS), axis=0).reshape(3, -1)
    rows = []
    for (name, span), places in zip(setting.free.items(), marks.T, strict=True):
        median, low, high = span.at(places)
        if span.numbers is None:
            inside = sum(low <= value <= high for value in span.values) / len(span.values)
        else:
            inside = places[2] - places[1]
        rows.append((name, median, low, high, 1 - inside))
    return pd.DataFrame(rows, columns=["parameter", "median", "low", "high", "determined"])


def check_of(
    found: Explored,
    conditions: Sequence[Condition],
    names: Sequence[str],
    draws: Floats,
    rng: np.random.Generator,
) -> pd.DataFrame:
    """Return the observed and the predicted mean of each statistic, for each condition."""
    simulated = np.concatenate([wave.values for wave in found.waves], axis=1)
    places = found.setting.nearest(draws)
    likelihoods = found.likelihoods
    means = np.hstack([likelihood.marginals(places)[0].mean(axis=0) for likelihood in likelihoods])
    samples = (likelihood.draws(places, rng) for likelihood in likelihoods)
    ends = np.hstack([np.quantile(sample, _ENDS, axis=0) for sample in samples])
    counts, observed = np.hstack([[likelihood.counts, likelihood.observed] for likelihood in likelihoods])

    rows: list[dict[str, Any]] = []
    for condition, values in zip(conditions, simulated, strict=True):
        for column in np.flatnonzero(condition.known):
            runs = values[..., column]
            place = len(rows)
            # the prediction must not leave the possible values, such as those of a share
            possible = np.concatenate([runs.ravel(), condition.groups[:, column]])
            numbers = [means[place], *ends[:, place]]
            predicted, low, high = np.clip(numbers, np.nanmin(possible), np.nanmax(possible))
            if found.measurement.error:  # but a measured value can
                low, high = ends[:, place]
            rows.append(
                {
                    **condition.parameters,
                    "statistic": names[int(column)],
                    "groups": int(counts[place]),
                    "observed": observed[place],
                    "predicted": predicted,
                    "low": low,
                    "high": high,
                    "simulated_low": np.nanmin(runs),
                    "simulated_high": np.nanmax(runs),
                }
            )
    return pd.DataFrame(rows)


def p_value(found: Explored) -> float:
    """Return the probability that data from the setting itself are at least as far from their best prediction."""
    best = found.setting.nearest(found.posterior.places[np.argsort(found.posterior.log_likelihood)[-256:]])
    misfit = np.sum([likelihood.misfit(best) for likelihood in found.likelihoods], axis=0).min()
    means = sum(len(likelihood.observed) for likelihood in found.likelihoods)
    return float(chdtrc(max(means - len(found.setting.free), 1), misfit))


def bias_of(found: Explored, names: Sequence[str]) -> tuple[float, str]:
    """Return the p-value of the test whether the errors of a column share a sign, and the worst column.

    `names` has the statistic of each observed mean. The test sums the errors of a column over its steps and conditions.
    It allows for their correlations, because the steps of a true model often err in the same direction, too.
    """
    owners = [*map(_column, names)]
    columns = [column for column, count in Counter(owners).items() if count > 1]
    if not columns:
        return 1.0, ""

    members = np.array(columns)[:, None] == owners
    best = found.setting.nearest(found.posterior.best[None])
    sums, variances = np.zeros((2, len(columns)))

    for likelihood in found.likelihoods:
        (mean,), (variance,) = likelihood.marginals(best)
        weights = members[:, : len(mean)] / np.sqrt(variance)
        members = members[:, len(mean) :]
        sums += weights @ (likelihood.observed - mean)
        variances += likelihood.sum_variances(best, weights)
    p_values = 2 * stdtr(_FREEDOM, -np.abs(sums) / np.sqrt(variances))
    return min(float(p_values.min()) * len(columns), 1), columns[int(p_values.argmin())]


def _column(statistic: str) -> str:
    return statistic.partition("@")[0].partition("[")[0]


def warnings_of(
    found: Explored, table: pd.DataFrame, check: pd.DataFrame, draws: Floats, settings: pd.DataFrame
) -> tuple[str, ...]:
    """Return the warnings about a fitted setting. The most serious ones come first.

    The arguments `table`, `check` and `settings` are those of `Fit`.
    """
    fits = settings.set_index("setting")["fits"]
    rows: list[Any] = check.to_dict("records")
    does_fit = fits[found.setting.name]

    warnings: list[str] = []
    if not fits.any():  # a setting that fits shows that the units are right
        warnings += _wrong_units(rows)
    warnings += _parameters(found, table, draws) if does_fit else _no_fit(found, rows)
    warnings += _excess(found, rows, draws)
    warnings += _gaps(found)
    errors = [error for wave in found.waves for error in wave.errors]
    if errors:
        warnings.append(f"{len(errors)} runs failed and were left out. The first error was: {errors[0]}")
    if does_fit:
        warnings += found.measurement.warnings
    return tuple(warnings)


def _gaps(explored: Explored) -> Iterator[str]:
    """Yield how many runs lack each statistic, or have only a lower bound. Equal counts share a text."""
    names: dict[str, list[str]] = {}
    for name in explored.waves[0].tallies:
        tally = sum((wave.tallies[name] for wave in explored.waves), Counter[str]())
        if has_gaps(tally):
            names.setdefault(describe_tally(tally), []).append(name)
    for caution, statistics in names.items():
        yield f"Some runs have no clear result for {', '.join(statistics)}. {caution}"


def _name_statistic(row: Mapping[str, Any]) -> str:
    """Return the statistic of a row of the check, with its conditions."""
    conditions = list(row)[: list(row).index("statistic")]
    where = ", ".join(f"{name}={row[name]}" for name in conditions)
    return f"{row['statistic']} ({where})" if where else str(row["statistic"])


def _wrong_units(rows: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    reported = set()
    for row in rows:
        observed, low, high = row["observed"], row["simulated_low"], row["simulated_high"]
        # a value that is merely outside the simulated ones is a misfit; another unit changes its magnitude
        too_large = _ROUNDING * abs(observed) < 3 * max(abs(low), abs(high)) < abs(observed)
        too_small = low * high > 0 and 0 < 5 * abs(observed) < min(abs(low), abs(high))
        name = row["statistic"].partition("[")[0]  # the answers of a panel share their unit
        if (too_large or too_small) and name not in reported:
            reported.add(name)
            yield (
                f"The unit of {_name_statistic(row)} is probably wrong: "
                f"the observed mean is {observed:.3g}, but all runs gave "
                f"{low:.3g} to {high:.3g}. Convert the column to the unit of the model."
            )


def _closest(explored: Explored) -> tuple[Floats, Floats, Floats]:
    """Return the place whose means are closest to the data, these means, and their distances from the data.

    Far from the data, the likelihood favours places at which runs differ much. Here, all places have the same scale.
    """
    places = explored.setting.nearest(explored.posterior.places)
    means = []
    gaps = []
    for likelihood in explored.likelihoods:
        mean, variance = likelihood.marginals(places)
        means.append(mean)
        gaps.append((mean - likelihood.observed) ** 2 / np.median(variance, axis=0))
    best = np.hstack(gaps).sum(axis=1).argmin()
    return places[best], np.hstack(means)[best], np.hstack(gaps)[best]


def _no_fit(explored: Explored, rows: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    place, means, gaps = _closest(explored)
    row = rows[int(gaps.argmax())]
    closest = np.clip(means[gaps.argmax()], row["simulated_low"], row["simulated_high"])
    verdict = (
        "No value of the parameters reproduces the data, so their intervals are not reliable."
        if explored.setting.free
        else "This setting does not reproduce the data."
    )
    p_bias, column = bias_of(explored, [row["statistic"] for row in rows])
    if p_bias < UNBIASED:
        errors = [at["observed"] - at["predicted"] for at in rows if _column(at["statistic"]) == column]
        side, sign = ("above", 1) if sum(errors) > 0 else ("below", -1)
        verdict += (
            f" The errors of {column} share a sign: {sum(np.sign(errors) == sign)} of {len(errors)} observed means "
            f"are {side} the prediction, and the mean error is {np.mean(errors):+.3g}."
        )
    yield (
        f"{verdict} The worst statistic is {_name_statistic(row)}: "
        f"the observed mean is {row['observed']:.3g}, and the closest "
        f"prediction is {closest:.3g}."
    )

    for (name, span), best in zip(explored.setting.free.items(), place, strict=True):
        yield from _at_end(name, span, best)


def _at_end(name: str, span: Range, best: float) -> Iterator[str]:
    if min(best, 1 - best) < _EDGE:
        end, value = ("upper", span.values[-1]) if best > 0.5 else ("lower", span.values[0])
        yield (
            f"The best value of {name} is at the {end} end of its range, {value:g}. Widen the range if the model "
            "allows it."
        )


def _parameters(explored: Explored, table: pd.DataFrame, draws: Floats) -> Iterator[str]:
    free = explored.setting.free
    related = pd.DataFrame(draws, columns=list(free)).corr(method="spearman")
    best = explored.setting.nearest(explored.posterior.best[None])[0]
    for place, (name, span) in enumerate(free.items()):
        row = table.iloc[place]
        if row["determined"] < UNDETERMINED:
            others = related[name].drop(name).abs()
            partner = f" It trades off with {others.idxmax()}." if others.max() >= _TRADE_OFF else ""
            yield (
                f"The data do not determine {name}: its interval covers {100 * (1 - row['determined']):.0f} % of its "
                f"range.{partner} Add other statistics or more groups, or give it a fixed value."
            )
        else:
            sentences = [*_at_end(name, span, best[place])]
            if span.numbers is not None:
                sentences += _allows_end(name, span, draws[:, place])
            if sentences:
                yield " ".join(sentences)


def _allows_end(name: str, span: Range, draws: Floats) -> Iterator[str]:
    """Yield a warning for each end of a range that is almost as likely as the best value."""
    counts, _ = np.histogram(draws, round(1 / _EDGE), (0, 1))
    for count, side, value in (
        (counts[0], "above", span.values[0]),
        (counts[-1], "below", span.values[-1]),
    ):
        if count >= _PLAUSIBLE * counts.max():
            yield (
                f"The data do not show that {name} is {side} {value:g}. The interval leaves this value out only "
                "because it is the end of the range."
            )


def _excess(explored: Explored, rows: Sequence[Mapping[str, Any]], draws: Floats) -> Iterator[str]:
    places = explored.setting.nearest(draws[:100])
    factors = np.concatenate([likelihood.excess(places) for likelihood in explored.likelihoods])
    if factors.max() > _EXCESS:
        yield (
            "The groups differ more than the runs of the model, "
            f"most of all in {_name_statistic(rows[int(factors.argmax())])}. "
            "The model does not explain these differences. The intervals are wider because of them."
        )
