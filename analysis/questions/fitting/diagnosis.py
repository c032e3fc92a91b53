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

# In this file, a place is a point of the unit cube, with a coordinate from 0 to 1 for each free parameter.

_FREEDOM = 40  # degrees of freedom in the test of bias, because the scatter of the runs is only an estimate
_ENDS = (0.025, 0.975)  # quantiles at the ends of a 95 % interval
_TRADE_OFF = 0.5  # least rank correlation of two parameters that trade off
_EDGE = 0.025  # share of a range that counts as its end
_PLAUSIBLE = 0.15  # density at the ends of a normal 95 % interval, as a share of the greatest density
_ROUNDING = 1e-10  # simulated values below this share of the observed one count as zero in any unit
_EXCESS = 1.5  # least ratio between the scatter of groups and that of runs that is reported


def table_of(setting: Setting, draws: Floats) -> pd.DataFrame:
    """Return the median and the 95 % interval of each free parameter, for places that are drawn from the posterior."""
    # The three rows have the median, the lower end and the upper end. Each parameter has a column.
    quantiles = np.quantile(draws, (0.5, *_ENDS), axis=0).reshape(3, -1)
    rows = []
    for (name, span), places in zip(setting.free.items(), quantiles.T, strict=True):
        median, low, high = span.at(places)
        # A range either lists its values, or is continuous and has `numbers`.
        if span.numbers is None:
            covered_share = sum(low <= value <= high for value in span.values) / len(span.values)
        else:
            _, low_place, high_place = places
            covered_share = high_place - low_place
        rows.append((name, median, low, high, 1 - covered_share))
    return pd.DataFrame(rows, columns=["parameter", "median", "low", "high", "determined"])


def check_of(
    found: Explored,
    conditions: Sequence[Condition],
    names: Sequence[str],
    draws: Floats,
    rng: np.random.Generator,
) -> pd.DataFrame:
    """Return the observed and the predicted mean of each statistic, for each condition."""
    # The axes of `simulated` are the conditions, the points of all waves, the replicates and the statistics.
    simulated = np.concatenate([wave.values for wave in found.waves], axis=1)
    places = found.setting.nearest(draws)
    likelihoods = found.likelihoods
    # The next arrays have an entry for each observed mean, in the order of the rows that the loop below builds.
    marginals = (likelihood.marginals(places) for likelihood in likelihoods)
    means = np.hstack([mean.mean(axis=0) for mean, _ in marginals])
    samples = (likelihood.draws(places, rng) for likelihood in likelihoods)
    ends = np.hstack([np.quantile(sample, _ENDS, axis=0) for sample in samples])
    counts = np.hstack([likelihood.counts for likelihood in likelihoods])
    observed = np.hstack([likelihood.observed for likelihood in likelihoods])

    rows: list[dict[str, Any]] = []
    for condition, values in zip(conditions, simulated, strict=True):
        for column in np.flatnonzero(condition.known):
            runs = values[..., column]
            row = len(rows)
            # the prediction must not leave the possible values, such as those of a share
            possible = np.concatenate([runs.ravel(), condition.groups[:, column]])
            numbers = [means[row], *ends[:, row]]
            predicted, low, high = np.clip(numbers, np.nanmin(possible), np.nanmax(possible))
            if found.measurement.error:  # an error of measurement can take a value beyond the possible ones
                low, high = ends[:, row]
            rows.append(
                {
                    **condition.parameters,
                    "statistic": names[int(column)],
                    "groups": int(counts[row]),
                    "observed": observed[row],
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
    # The least misfit is searched among the 256 places with the greatest likelihood.
    most_likely = np.argsort(found.posterior.log_likelihood)[-256:]
    places = found.setting.nearest(found.posterior.places[most_likely])
    misfit = np.sum([likelihood.misfit(places) for likelihood in found.likelihoods], axis=0).min()

    mean_count = sum(len(likelihood.observed) for likelihood in found.likelihoods)
    freedom = max(mean_count - len(found.setting.free), 1)
    return float(chdtrc(freedom, misfit))  # the upper tail of the chi-squared distribution


def bias_of(found: Explored, names: Sequence[str]) -> tuple[float, str]:
    """Return the p-value of the test whether the errors of a column share a sign, and the worst column.

    `names` has the statistic of each observed mean. The test sums the errors of a column over its steps and conditions.
    It allows for their correlations, because the steps of a true model often err in the same direction, too.
    """
    column_of_mean = [*map(_get_data_column, names)]
    columns = [column for column, count in Counter(column_of_mean).items() if count > 1]
    if not columns:
        return 1.0, ""

    # This mask has a row for each tested column of the data, and marks the observed means that belong to it.
    is_member = np.array(columns)[:, None] == column_of_mean
    best = _find_best_place(found)

    # For each column, add up the errors of its means, each in units of its standard deviation.
    sums = np.zeros(len(columns))
    variances = np.zeros(len(columns))
    first_mean = 0  # each likelihood covers the next few observed means
    for likelihood in found.likelihoods:
        (mean,), (variance,) = likelihood.marginals(best)  # these have a single row, as there is one place
        weights = is_member[:, first_mean : first_mean + len(mean)] / np.sqrt(variance)
        first_mean += len(mean)
        sums += weights @ (likelihood.observed - mean)
        variances += likelihood.sum_variances(best, weights)

    # Each column gets a two-sided t test. The least p-value is multiplied by the number of tests (Bonferroni).
    p_values = 2 * stdtr(_FREEDOM, -np.abs(sums) / np.sqrt(variances))
    corrected_p_value = min(float(p_values.min()) * len(columns), 1)
    return corrected_p_value, columns[int(p_values.argmin())]


def _find_best_place(explored: Explored) -> Floats:
    """Return the posterior's best place, as an array with one row."""
    return explored.setting.nearest(explored.posterior.best[None])


def _get_data_column(statistic: str) -> str:
    """Return the column of the data for a statistic, such as "opinion" for "opinion[Ann]@2"."""
    return statistic.partition("@")[0].partition("[")[0]


def warnings_of(
    found: Explored, table: pd.DataFrame, check: pd.DataFrame, draws: Floats, settings: pd.DataFrame
) -> tuple[str, ...]:
    """Return the warnings about a fitted setting. The most serious ones come first.

    The arguments `table`, `check` and `settings` are those of `Fit`.
    """
    fits_by_setting = settings.set_index("setting")["fits"]
    does_fit = fits_by_setting[found.setting.name]
    rows: list[Any] = check.to_dict("records")

    warnings: list[str] = []
    if not fits_by_setting.any():  # a setting that fits shows that the units are right
        warnings += _warn_of_wrong_units(rows)
    warnings += _warn_of_parameters(found, table, draws) if does_fit else _explain_misfit(found, rows)
    warnings += _warn_of_excess_scatter(found, rows, draws)
    warnings += _warn_of_gaps(found)
    errors = [error for wave in found.waves for error in wave.errors]
    if errors:
        warnings.append(f"{len(errors)} runs failed and were left out. The first error was: {errors[0]}")
    if does_fit:
        warnings += found.measurement.warnings
    return tuple(warnings)


def _warn_of_gaps(explored: Explored) -> Iterator[str]:
    """Yield how many runs lack each statistic, or have only a lower bound. Equal counts share a text."""
    statistics_by_caution: dict[str, list[str]] = {}
    for name in explored.waves[0].tallies:
        tally = sum((wave.tallies[name] for wave in explored.waves), Counter[str]())
        if has_gaps(tally):
            statistics_by_caution.setdefault(describe_tally(tally), []).append(name)
    for caution, statistics in statistics_by_caution.items():
        yield f"Some runs have no clear result for {', '.join(statistics)}. {caution}"


def _name_statistic(row: Mapping[str, Any]) -> str:
    """Return the statistic of a row of the check, with its conditions."""
    columns = list(row)
    conditions = columns[: columns.index("statistic")]  # `check_of` puts the conditions first
    where = ", ".join(f"{name}={row[name]}" for name in conditions)
    return f"{row['statistic']} ({where})" if where else str(row["statistic"])


def _warn_of_wrong_units(rows: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    """Yield a warning for each statistic whose observed mean has another magnitude than all simulated values."""
    reported = set()
    for row in rows:
        observed, low, high = row["observed"], row["simulated_low"], row["simulated_high"]
        # A mean just outside the simulated values is only a misfit. It suggests another unit if it is over three times
        # the largest of them, or under a fifth of the smallest.
        magnitude = abs(observed)
        upper_limit = 3 * max(abs(low), abs(high))
        runs_are_nonzero = upper_limit > _ROUNDING * magnitude
        too_large = runs_are_nonzero and magnitude > upper_limit
        runs_have_one_sign = low * high > 0
        too_small = runs_have_one_sign and 0 < 5 * magnitude < min(abs(low), abs(high))
        name = row["statistic"].partition("[")[0]  # the answers of a panel share their unit
        if (too_large or too_small) and name not in reported:
            reported.add(name)
            yield (
                f"The unit of {_name_statistic(row)} is probably wrong: "
                f"the observed mean is {observed:.3g}, but all runs gave "
                f"{low:.3g} to {high:.3g}. Convert the column to the unit of the model."
            )


def _find_closest_place(explored: Explored) -> tuple[Floats, Floats, Floats]:
    """Return the place whose means are closest to the data, these means, and their distances from the data.

    The likelihood cannot find this place: far from the data, it favours the places with the greatest variance. The
    squared distances of a statistic are therefore divided by the same variance at all places, its median.
    """
    places = explored.setting.nearest(explored.posterior.places)
    means = []
    distances = []
    for likelihood in explored.likelihoods:
        mean, variance = likelihood.marginals(places)
        means.append(mean)
        distances.append((mean - likelihood.observed) ** 2 / np.median(variance, axis=0))
    all_distances = np.hstack(distances)  # (places, observed means)
    closest = all_distances.sum(axis=1).argmin()
    return places[closest], np.hstack(means)[closest], all_distances[closest]


def _explain_misfit(explored: Explored, rows: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    """Yield the warnings about a setting that does not fit: its worst statistic, and ranges that may be too narrow."""
    place, means, distances = _find_closest_place(explored)
    worst = int(distances.argmax())
    worst_row = rows[worst]
    closest_mean = np.clip(means[worst], worst_row["simulated_low"], worst_row["simulated_high"])
    verdict = (
        "No value of the parameters reproduces the data, so their intervals are not reliable."
        if explored.setting.free
        else "This setting does not reproduce the data."
    )
    p_bias, column = bias_of(explored, [row["statistic"] for row in rows])
    if p_bias < UNBIASED:
        errors = [
            row["observed"] - row["predicted"] for row in rows if _get_data_column(row["statistic"]) == column
        ]
        side, sign = ("above", 1) if sum(errors) > 0 else ("below", -1)
        verdict += (
            f" The errors of {column} share a sign: {sum(np.sign(errors) == sign)} of {len(errors)} observed means "
            f"are {side} the prediction, and the mean error is {np.mean(errors):+.3g}."
        )
    yield (
        f"{verdict} The worst statistic is {_name_statistic(worst_row)}: "
        f"the observed mean is {worst_row['observed']:.3g}, and the closest "
        f"prediction is {closest_mean:.3g}."
    )

    for (name, span), coordinate in zip(explored.setting.free.items(), place, strict=True):
        yield from _warn_of_best_at_end(name, span, coordinate)


def _warn_of_best_at_end(name: str, span: Range, best_place: float) -> Iterator[str]:
    """Yield a warning if the best value is at an end of its range. `best_place` runs from 0 to 1 over the range."""
    if min(best_place, 1 - best_place) < _EDGE:
        end, value = ("upper", span.values[-1]) if best_place > 0.5 else ("lower", span.values[0])
        yield (
            f"The best value of {name} is at the {end} end of its range, {value:g}. Widen the range if the model "
            "allows it."
        )


def _warn_of_parameters(explored: Explored, table: pd.DataFrame, draws: Floats) -> Iterator[str]:
    """Yield a warning for each parameter that the data do not determine, or that may be at an end of its range."""
    free = explored.setting.free
    correlations = pd.DataFrame(draws, columns=list(free)).corr(method="spearman")
    (best,) = _find_best_place(explored)
    for index, (name, span) in enumerate(free.items()):
        row = table.iloc[index]
        if row["determined"] < UNDETERMINED:
            strengths = correlations[name].drop(name).abs()  # of the correlations with the other parameters
            trade_off = f" It trades off with {strengths.idxmax()}." if strengths.max() >= _TRADE_OFF else ""
            yield (
                f"The data do not determine {name}: its interval covers {100 * (1 - row['determined']):.0f} % of its "
                f"range.{trade_off} Add other statistics or more groups, or give it a fixed value."
            )
        else:
            sentences = [*_warn_of_best_at_end(name, span, best[index])]
            if span.numbers is not None:
                sentences += _warn_of_plausible_ends(name, span, draws[:, index])
            if sentences:
                yield " ".join(sentences)


def _warn_of_plausible_ends(name: str, span: Range, draws: Floats) -> Iterator[str]:
    """Yield a warning for each end of a range that is almost as likely as the best value."""
    # The first and the last bin are the two ends of the range.
    counts, _ = np.histogram(draws, bins=round(1 / _EDGE), range=(0, 1))
    for count, side, value in ((counts[0], "above", span.values[0]), (counts[-1], "below", span.values[-1])):
        if count >= _PLAUSIBLE * counts.max():
            yield (
                f"The data do not show that {name} is {side} {value:g}. The interval leaves this value out only "
                "because it is the end of the range."
            )


def _warn_of_excess_scatter(
    explored: Explored, rows: Sequence[Mapping[str, Any]], draws: Floats
) -> Iterator[str]:
    """Yield a warning if the observed groups differ clearly more from each other than the runs do."""
    places = explored.setting.nearest(draws[:100])
    # For each observed mean, this is the scatter of the groups divided by that of the runs.
    ratios = np.concatenate([likelihood.excess(places) for likelihood in explored.likelihoods])
    if ratios.max() > _EXCESS:
        yield (
            "The groups differ more than the runs of the model, "
            f"most of all in {_name_statistic(rows[int(ratios.argmax())])}. "
            "The model does not explain these differences. The intervals are wider because of them."
        )
