"""Language models: their negotiations from their own view, and whether the text of an offer states the offer."""

import re
from math import isclose, nan
from typing import Any

import numpy as np
from numpy.typing import NDArray
from pandas import DataFrame

from ...agents.bargaining.tactics.language_model import LanguageModel
from ...agents.language.scripted import SCRIPTED
from ...core.errors import InputError
from ...models.networks.built import build
from ...models.networks.topologies.file import File
from ...models.networks.topologies.given import Given
from ...models.seeds import Purpose, Seed
from ..runs.rebuilding import repeat_run
from ..runs.scenarios import described
from ..runs.stored_fields import UNKNOWN, read_field_values

__all__ = ["SEATS", "agrees", "spoken"]

SEATS = ("first party", "second party")
"""The levels of the column `seat`."""

# A number in a text. The first group has its digits, such as "-1,200.5", and the second group its suffix, if any.
_NUMBER = re.compile(
    r"(?:(?<![\w.])|(?<=USD)|(?<=EUR))"  # it begins outside a word, or directly after a currency
    r"(-?(?:\d{1,3}(?:,\d{3})+(?!\d)|\d+)"  # the whole part, with or without commas between the thousands
    r"(?:\.\d+)?"  # the decimal places
    r"|\.\d+)"  # or only decimal places, as in ".5"
    r"(k\b|\s?%|\s?percent|st\b|nd\b|rd\b|th\b)?",  # "k", a percentage, or the ending of an ordinal number
    re.IGNORECASE,
)
# The points at which a text is split into clauses.
_CLAUSE_END = re.compile(
    r"\.{2,}|[.,](?!\d)|[;!?\n]"  # punctuation outside numbers
    # the blank before a word that begins a new clause
    r"|\s(?=(?:and|but|so|because|since|not|instead|rather|than|from|out of)\b)",
    re.IGNORECASE,
)
# Words which show that a clause denies a number, quotes the other party, or states a private value.
_NO_OFFER = re.compile(
    r"\b(?:not|cannot|never|too|your|you (?:offered|asked|wanted|said)|instead|than|from|out of|previous|earlier"
    r"|my (?:value|costs?|budget|limit)|costs? me|worth)\b|n['\u2019]t\b",
    re.IGNORECASE,
)
# Phrases whose numbers are not proposed.
_OTHER_NUMBERS = re.compile(
    r"\bfrom \S+ (?=to\b)"  # the beginning of "from 900 to 950"
    r"|\bround \d+(?: of \d+)?"  # "round 2 of 5"
    r"|\d+ (?:more )?(?:rounds?|points?|years of)\b",  # "3 more rounds" or "40 points"
    re.IGNORECASE,
)


def spoken(runs: DataFrame) -> DataFrame:
    """Return the runs with two parties of which at least one is a language model, with further columns.

    A run between two language models has one row for each of them.

    `speaker` is the tactic of the language model, `opponent` the other tactic, and `seat` the place of the model.
    `party` is its node id.
    `scripted` says whether the scripted server gave the answers. `gain` is the utility of the model's party minus its
    utility of no deal, and `control_gain` is the gain of the same party in the control run.

    Raises
    ------
    InputError
        If there is no such run.
    """
    runs = described(runs).reset_index(drop=True)  # `described` adds a column for each setting
    has_more_parties = (runs["nodes"] > 2).fillna(False)
    runs = runs[~has_more_parties].reset_index(drop=True)
    models = _rebuild_models_with_roles(runs)
    gains = _compute_gains(runs, models)
    index_by_run = {run: index for index, run in enumerate(runs["run"])}
    controls = runs["control"] if "control" in runs.columns else [None] * len(runs)
    settings = (read_field_values(runs, name) for name in ("domain", "tactic", "rivals", "tactics"))
    settings_by_run = zip(*settings, controls, strict=True)

    rows = []
    for index, (domain, first_tactic, second_tactic, tactics, control) in enumerate(settings_by_run):
        if UNKNOWN in (domain, tactics):  # accord cannot read these settings of the run
            continue

        # A seat is a party's position in the negotiation: 0 or 1. `tactics` has the tactics of single parties, by
        # their node ids or names. All other parties have the tactic of their seat.
        party_names = domain.party_names
        model = models.get(index)
        if model:
            session_nodes = model.tables[0].nodes  # a table is one session of negotiation
            (tactic_by_seat,) = model.seating.tactics([session_nodes[:2]])
        elif set(tactics.by_name) <= {"0", "1", *party_names}:
            first_names = ("0", *party_names[:1])
            second_names = ("1", *party_names[1:2])
            tactic_by_seat = [tactics.of(first_names, first_tactic), tactics.of(second_names, second_tactic)]
        else:  # other names belong to nodes, whose seats are unknown without the network
            continue

        for seat, speaker in enumerate(tactic_by_seat):
            if not isinstance(speaker, LanguageModel):
                continue
            row = {
                "index": index,
                "speaker": str(speaker),
                "opponent": str(tactic_by_seat[1 - seat]),
                "seat": SEATS[seat],
                "party": model.tables[0].nodes[seat] if model else seat,
                "scripted": speaker.model == SCRIPTED,
                "gain": gains[index, seat],
                "control_gain": gains[index_by_run[control], seat] if control in index_by_run else nan,
            }
            rows.append(row)

    if not rows:
        raise InputError(
            "no run has a language model and one other party",
            "use tactic='language-model(model=NAME)' for one party",
        )
    speaker_columns = DataFrame(rows)
    run_indices = speaker_columns.pop("index")
    return runs.loc[run_indices].reset_index(drop=True).join(speaker_columns)


def _rebuild_models_with_roles(runs: DataFrame) -> dict[int, Any]:
    """Return a rebuilt model for each run in which the nodes can have roles, by the index of the row.

    In such runs, only the model knows which node has which seat. In all others, node 0 has seat 0 and node 1 seat 1.
    """
    settings = (read_field_values(runs, name) for name in ("domain", "roles"))
    settings_by_run = zip(runs.to_dict("records"), *settings, strict=True)
    # nodes from a file or a list can have the names of roles
    has_names = [isinstance(network, File | Given) for network in read_field_values(runs, "network")]
    models = {}
    for index, (row, domain, roles) in enumerate(settings_by_run):
        if UNKNOWN in (domain, roles):
            continue
        if roles is not None or has_names[index] or len(domain.party_names) > 2:
            with repeat_run(row) as model:
                models[index] = model
    return models


def _compute_gains(runs: DataFrame, models: dict[int, Any]) -> NDArray[np.float64]:
    """Return the gains of both parties in each run, (runs, 2); NaN if the run did not finish."""
    gains = np.full((len(runs), 2), nan)
    domains = read_field_values(runs, "domain")
    for index, (row, domain) in enumerate(zip(runs.to_dict("records"), domains, strict=True)):
        if row["status"] != "ok" or domain is UNKNOWN:
            continue
        gains[index] = 0.0
        if row["deals"]:
            # the results do not have the reservation values, so the bargain of the run is drawn again
            rng = Seed(int(row["seed"]), int(row["replicate"])).stream(Purpose.INITIAL)
            bargain = models[index].bargains[0] if index in models else build(domain, rng)
            # with discounting="all", the utility of no deal shrinks in each round too
            discounted_rounds = row["round"] if row["discounting"] == "all" else 0
            no_deal_utilities = [
                profile.reservation * profile.discount**discounted_rounds for profile in bargain.profiles[:2]
            ]
            gains[index] = np.array([row["utility"], row["rival_utility"]]) - no_deal_utilities
    return gains


def agrees(text: str, outcome: str, rest: float | None = None) -> float:
    """Return 1 if all numbers that a text proposes are values of an outcome, and else 0; NaN if it proposes none.

    Rounds, points, percentages, and clauses that deny a number or quote the other party propose nothing. In the
    division of a pie, `rest` is the second share, which a text can also name.

    >>> [agrees(text, "price=1200.0") for text in ("I pay $1,200.", "I pay 900, not 1200.", "900 is too low.")]
    [1.0, 0.0, nan]
    """
    # An outcome is a text such as "price=1200.0, amount=3". The names are removed, because they can have digits.
    outcome_without_names = re.sub(r"(^|, )[^=,]*=", " ", outcome)
    outcome_values = _read_numbers(outcome_without_names)
    if rest is not None:
        outcome_values.append(rest)

    clauses = _CLAUSE_END.split(_OTHER_NUMBERS.sub("", text))
    proposing_clauses = [clause for clause in clauses if not _NO_OFFER.search(clause)]
    proposed_numbers = [number for clause in proposing_clauses for number in _read_numbers(clause)]
    if not proposed_numbers or not outcome_values:
        return nan

    for number in proposed_numbers:
        # a text can round a value to the digits that it shows
        if not any(_rounds_to(value, number) for value in outcome_values):
            return 0.0
    return 1.0


def _rounds_to(value: float, number: float) -> bool:
    """Return whether a number equals a value, or is this value rounded to two or more decimal places."""
    _, _, decimals = f"{number:.9f}".partition(".")
    decimal_places = len(decimals.rstrip("0"))
    return isclose(value, number) or (decimal_places > 1 and isclose(round(value, decimal_places), number))


def _read_numbers(text: str) -> list[float]:
    """Return the numbers in a text, without percentages and ordinal numbers. "2k" is 2000."""
    numbers = []
    for digits, suffix in _NUMBER.findall(text):
        number = float(digits.replace(",", ""))
        if not suffix:
            numbers.append(number)
        elif suffix.lower() == "k":
            numbers.append(number * 1000)
    return numbers
