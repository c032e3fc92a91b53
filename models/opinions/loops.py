"""Compiled loops over parties and meetings. Their results are those of the forms with numpy, to the last bit.

Import this module only if `accord.core.compiled.is_fast` returns true. The rule is an argument of a loop: the compiled
form of the method `for_one_party`. A loop therefore works for every rule that has this method.
"""

from typing import Any

import numpy as np

from ...agents.opinions.rules import Rule
from ...core.compiled import callable_in_loops, compiled, compiled_argument
from .reductions import LANES

__all__ = ["averages", "form", "greatest_changes", "meetings", "statistics", "updates"]

_DRAWN = 512  # number of meetings that are drawn at a time
_ONE = np.uintp(1)  # the sum of a signed and an unsigned integer would be a float

_SIGNATURE = "float64(float64, CPointer(float64), CPointer(float64), intp, intp, CPointer(float64))"


def form(rule: Rule) -> tuple[Any, Any, bool]:
    """Return the compiled form of a rule, its parameters, and whether it needs opinions in ascending order."""
    function = type(rule).form_for_one_party()
    assert function is not None
    return compiled_argument(_SIGNATURE, function), np.array([*rule.numbers, 0.0]), type(rule).ranks_opinions


@compiled
def updates(
    rule: Any,
    numbers: Any,
    is_ranked: bool,
    n: int,
    indptr: Any,
    indices: Any,
    weights: Any,
    said_at: Any,
    said: Any,
    states: Any,
) -> None:
    """Let all parties update their opinions at the same time, for several steps.

    Parameters
    ----------
    rule, numbers, is_ranked
        See `form`.
    n
        Number of nodes in each run. A run is a column of the state, or n consecutive rows of its only column.
    indptr, indices, weights
        The neighbours that each row hears, and their weights.
    said_at : (links, columns) or (0, 0)
        For each link, the index in `said` of the opinion that the listener hears, or -1 if it is the true opinion.
    said : (steps, k) or (1, k)
        Opinions that listeners hear instead of the true ones, in each step or in all steps.
    states : (steps + 1, rows, columns)
        The first entry is the current state. The loop computes the others.
    """
    steps, rows, columns = states.shape
    max_degree = 1
    for row in range(rows):
        max_degree = max(max_degree, indptr[row + 1] - indptr[row])
    heard, heard_weights = np.empty(max_degree), np.empty(max_degree)
    opinions, shares, parameters = heard.ctypes, heard_weights.ctypes, numbers.ctypes

    for run in range(rows // n * columns):
        # unsigned indices save a quarter of the time, because numba need not check whether they are negative
        first, column = np.uintp(run // columns * n), np.uintp(run % columns)
        own_rows = range(first, first + np.uintp(n))
        for step in range(1, steps):
            before, after = states[step - 1], states[step]
            lies = said[min(step, len(said)) - 1]
            repeats = step > 1 and len(said) == 1
            for row in own_rows:
                start, end = np.uintp(indptr[row]), np.uintp(indptr[row + _ONE])
                count, silent = np.uintp(0), 0
                for link in range(start, end):
                    opinion, weight = before[np.uintp(indices[link]), column], weights[link]
                    if len(said_at) and said_at[link, column] >= 0:
                        opinion = lies[said_at[link, column]]
                    if np.isnan(opinion):
                        silent += weight != 0
                        continue

                    place = count
                    # insertion sort, in which equal opinions keep their order
                    while is_ranked and place > 0 and heard[place - _ONE] > opinion:
                        heard[place], heard_weights[place] = heard[place - _ONE], heard_weights[place - _ONE]
                        place -= _ONE
                    heard[place], heard_weights[place] = opinion, weight
                    count += _ONE

                own = before[row, column]
                if end > start:
                    own = rule(own, opinions, shares, np.intp(count), silent, parameters)
                after[row, column] = own
                repeats = repeats and own == states[step - 2, row, column]

            if repeats:  # all later states are known
                for later in range(step + 1, steps):
                    for row in own_rows:
                        states[later, row, column] = states[later - 2, row, column]
                break


@compiled
def averages(
    indptr: Any, indices: Any, data: Any, said_by: Any, said_to: Any, weights: Any, said: Any, states: Any
) -> None:
    """Multiply the state by a sparse matrix for several steps. Afterwards, replace what listeners did not hear.

    Parameters
    ----------
    indptr, indices, data
        The matrix.
    said_by, said_to, weights : (k,)
        The speakers and the listeners of false opinions as places in the flat state, and the weights of the speakers.
    said : (steps, k) or (1, k)
        These opinions, in each step or in all steps.
    states : (steps + 1, rows, columns)
        The first entry is the current state. The loop computes the others.
    """
    steps, rows, columns = states.shape
    for step in range(1, steps):
        before, after = states[step - 1], states[step]
        for i in range(rows):
            after[i] = 0.0
            for entry in range(indptr[i], indptr[i + 1]):
                j, weight = indices[entry], data[entry]
                for column in range(columns):
                    after[i, column] += weight * before[j, column]

        lies = said[min(step, len(said)) - 1]
        for k in range(len(lies)):
            speaker, listener = said_by[k], said_to[k]
            own = before[listener // columns, listener % columns]
            heard = own if np.isnan(lies[k]) else lies[k]
            true = before[speaker // columns, speaker % columns]
            after[listener // columns, listener % columns] += weights[k] * (heard - true)


@compiled
def meetings(
    rule: Any,
    numbers: Any,
    is_pair: bool,
    n: int,
    is_shared: bool,
    indptr: Any,
    indices: Any,
    drawn: Any,
    opinions: Any,
    sent: Any,
) -> None:
    """Let random parties meet one after another.

    Parameters
    ----------
    rule, numbers
        See `form`.
    is_pair
        Whether both parties update their opinions.
    n, is_shared, indptr, indices
        See `Layout`. Empty arrays stand for the complete network.
    drawn : (2, meetings * runs)
        Random numbers that choose a party and its neighbour. The meetings of the runs take turns.
    opinions : (n * runs,)
        The opinions of all parties, which the loop changes.
    sent : (runs,)
        The loop adds the number of opinions that the parties of each run heard.
    """
    runs, total = len(sent), drawn.shape[1]
    heard, weight = np.empty(1), np.full(1, 0.5)
    opinion, share, parameters = heard.ctypes, weight.ctypes, numbers.ctypes

    # parties are drawn before their opinions change, because a processor can look up many of them at a time
    pairs = np.empty((_DRAWN, 2), np.intp)
    run, updates = 0, 1 + is_pair
    for start in range(0, total, _DRAWN):
        count = min(_DRAWN, total - start)
        for k in range(count):
            row = int(drawn[0, start + k] * n) + (0 if is_shared else run * n)
            other = row  # a party without neighbours meets nobody
            if len(indptr) == 0:
                other = int(drawn[1, start + k] * (n - 1))
                if other >= row:
                    other += 1
                sent[run] += updates
            elif indptr[row + 1] > indptr[row]:
                other = indices[indptr[row] + int(drawn[1, start + k] * (indptr[row + 1] - indptr[row]))]
                sent[run] += updates
            pairs[k, 0] = row * runs + run if is_shared else row
            pairs[k, 1] = other * runs + run if is_shared else other
            run = run + 1 if run + 1 < runs else 0

        for k in range(count):
            party, other = pairs[k, 0], pairs[k, 1]
            if party == other:
                continue
            mine, theirs = opinions[party], opinions[other]
            heard[0] = theirs
            opinions[party] = rule(mine, opinion, share, 1, 0, parameters)
            if is_pair:
                heard[0] = mine
                opinions[other] = rule(theirs, opinion, share, 1, 0, parameters)


@compiled
def statistics(states: Any, honest: Any, n: int, found: Any) -> None:
    """Compute minimum, maximum, mean and disagreement of the honest opinions, as `over_nodes` does.

    Parameters
    ----------
    states : (steps, rows, columns)
        The opinions after each of several steps.
    honest : (n, R)
        Whether each party is honest.
    n
        Number of nodes in each run.
    found : (4, steps, R)
        The loop stores the results here.
    """
    steps, _, columns = states.shape
    terms = np.empty(n)
    for step in range(steps):
        for run in range(honest.shape[1]):
            first = run // columns * n
            opinions, is_honest = states[step, first : first + n, run % columns], honest[:, run]
            low, high, count, is_known = np.inf, -np.inf, 0, True
            for i in range(n):
                terms[i] = 0.0
                if is_honest[i]:
                    terms[i] = opinion = opinions[i]
                    count += 1
                    is_known = is_known and opinion == opinion
                    low, high = min(low, opinion), max(high, opinion)
            mean = _add_terms(terms) / count

            for i in range(n):
                deviation = opinions[i] - mean if is_honest[i] else 0.0
                terms[i] = deviation * deviation
            found[0, step, run] = low if is_known else np.nan
            found[1, step, run] = high if is_known else np.nan
            found[2, step, run], found[3, step, run] = mean, np.sqrt(_add_terms(terms))


def _add_terms(terms: Any) -> Any:
    """Return the sum in the order of `over_nodes`, which first adds every LANES-th entry. This overwrites terms."""
    lanes = whole = len(terms)
    if len(terms) >= 2 * LANES:
        lanes, whole = LANES, len(terms) - len(terms) % LANES
        for start in range(LANES, whole, LANES):
            for lane in range(LANES):
                terms[lane] += terms[start + lane]

    total = terms[0]
    for lane in range(1, lanes):
        total += terms[lane]
    for i in range(whole, len(terms)):
        total += terms[i]
    return total


callable_in_loops(_add_terms)


@compiled
def greatest_changes(states: Any, honest: Any, n: int, steps: Any, runs: Any, found: Any) -> None:
    """Compute the greatest change of an honest opinion in some steps of some runs.

    Parameters
    ----------
    states : (s + 1, rows, columns)
        The opinions before the first of several steps, and after each of them.
    honest, n
        See `statistics`.
    steps, runs : (k,)
        The indices of a step and a run for each result.
    found : (k,)
        The loop stores the results here. A result is NaN if a change is NaN.
    """
    columns = states.shape[2]
    for k in range(len(steps)):
        before, after = states[steps[k]], states[steps[k] + 1]
        first, column = runs[k] // columns * n, runs[k] % columns
        greatest = 0.0
        for i in range(n):
            if honest[i, runs[k]]:
                change = abs(after[first + i, column] - before[first + i, column])
                if change > greatest or change != change:
                    greatest = change
        found[k] = greatest
