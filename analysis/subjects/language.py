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

_NUMBER = re.compile(
    r"(?:(?<![\w.])|(?<=USD)|(?<=EUR))(-?(?:\d{1,3}(?:,\d{3})+(?!\d)|\d+)(?:\.\d+)?|\.\d+)"
    r"(k\b|\s?%|\s?percent|st\b|nd\b|rd\b|th\b)?",
    re.IGNORECASE,
)
_CLAUSE = re.compile(
    r"\.{2,}|[.,](?!\d)|[;!?\n]|\s(?=(?:and|but|so|because|since|not|instead|rather|than|from|out of)\b)",
    re.IGNORECASE,
)
_NO_OFFER = re.compile(
    r"\b(?:not|cannot|never|too|your|you (?:offered|asked|wanted|said)|instead|than|from|out of|previous|earlier"
    r"|my (?:value|costs?|budget|limit)|costs? me|worth)\b|n['\u2019]t\b",
    re.IGNORECASE,
)
_OTHER_NUMBERS = re.compile(
    r"\bfrom \S+ (?=to\b)|\bround \d+(?: of \d+)?|\d+ (?:more )?(?:rounds?|points?|years of)\b", re.IGNORECASE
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
    runs = described(runs).reset_index(drop=True)
    runs = runs[~(runs["nodes"] > 2).fillna(False)].reset_index(drop=True)
    models = _with_roles(runs)
    gains = _gains(runs, models)
    places = {run: place for place, run in enumerate(runs["run"])}
    controls = runs["control"] if "control" in runs.columns else [None] * len(runs)
    settings = (read_field_values(runs, name) for name in ("domain", "tactic", "rivals", "tactics"))
    parts = zip(*settings, controls, strict=True)

    rows = []
    for place, (domain, first, second, tactics, control) in enumerate(parts):
        if UNKNOWN in (domain, tactics):
            continue
        names = domain.party_names
        model = models.get(place)
        if model:
            (pair,) = model.seating.tactics([model.tables[0].nodes[:2]])
        elif set(tactics.by_name) <= {"0", "1", *names}:
            pair = [tactics.of(("0", *names[:1]), first), tactics.of(("1", *names[1:2]), second)]
        else:  # only the network knows the places of other names
            continue

        for seat, speaker in enumerate(pair):
            if not isinstance(speaker, LanguageModel):
                continue
            row = {
                "place": place,
                "speaker": str(speaker),
                "opponent": str(pair[1 - seat]),
                "seat": SEATS[seat],
                "party": model.tables[0].nodes[seat] if model else seat,
                "scripted": speaker.model == SCRIPTED,
                "gain": gains[place, seat],
                "control_gain": gains[places[control], seat] if control in places else nan,
            }
            rows.append(row)

    if not rows:
        raise InputError(
            "no run has a language model and one other party; use tactic='language-model(model=NAME)' for one party"
        )
    of_speakers = DataFrame(rows)
    return runs.loc[of_speakers.pop("place")].reset_index(drop=True).join(of_speakers)


def _with_roles(runs: DataFrame) -> dict[int, Any]:
    """Return the models of the runs whose seats the domain alone does not determine, by their places."""
    parts = zip(
        runs.to_dict("records"),
        read_field_values(runs, "domain"),
        read_field_values(runs, "roles"),
        strict=True,
    )
    # nodes from a file or a list can have the names of roles
    has_names = [isinstance(network, File | Given) for network in read_field_values(runs, "network")]
    models = {}
    for place, (row, domain, roles) in enumerate(parts):
        if UNKNOWN in (domain, roles):
            continue
        if roles is not None or has_names[place] or len(domain.party_names) > 2:
            with repeat_run(row) as model:
                models[place] = model
    return models


def _gains(runs: DataFrame, models: dict[int, Any]) -> NDArray[np.float64]:
    """Return the gains of both parties in each run, (runs, 2); NaN if the run did not finish."""
    gains = np.full((len(runs), 2), nan)
    domains = read_field_values(runs, "domain")
    for place, (row, domain) in enumerate(zip(runs.to_dict("records"), domains, strict=True)):
        if row["status"] != "ok" or domain is UNKNOWN:
            continue
        gains[place] = 0.0
        if row["deals"]:
            # the results do not have the reservation values, so the bargain of the run is drawn again
            rng = Seed(int(row["seed"]), int(row["replicate"])).stream(Purpose.INITIAL)
            bargain = models[place].bargains[0] if place in models else build(domain, rng)
            waited = row["round"] if row["discounting"] == "all" else 0
            no_deal = [profile.reservation * profile.discount**waited for profile in bargain.profiles[:2]]
            gains[place] = np.array([row["utility"], row["rival_utility"]]) - no_deal
    return gains


def agrees(text: str, outcome: str, rest: float | None = None) -> float:
    """Return 1 if all numbers that a text proposes are values of an outcome, and else 0; NaN if it proposes none.

    Rounds, points, percentages, and clauses that deny a number or quote the other party propose nothing. In the
    division of a pie, `rest` is the second share, which a text can also name.

    >>> [agrees(text, "price=1200.0") for text in ("I pay $1,200.", "I pay 900, not 1200.", "900 is too low.")]
    [1.0, 0.0, nan]
    """
    offered = _numbers(re.sub(r"(^|, )[^=,]*=", " ", outcome))
    if rest is not None:
        offered.append(rest)

    clauses = _CLAUSE.split(_OTHER_NUMBERS.sub("", text))
    proposals = [clause for clause in clauses if not _NO_OFFER.search(clause)]
    said = [number for clause in proposals for number in _numbers(clause)]
    if not (said and offered):
        return nan
    # a text can round a value to the digits that it shows
    return float(all(any(_rounds_to(value, number) for value in offered) for number in said))


def _rounds_to(value: float, number: float) -> bool:
    digits = len(f"{number:.9f}".rstrip("0").partition(".")[2])
    return isclose(value, number) or (digits > 1 and isclose(round(value, digits), number))


def _numbers(text: str) -> list[float]:
    numbers = []
    for digits, unit in _NUMBER.findall(text):
        number = float(digits.replace(",", ""))
        if not unit:
            numbers.append(number)
        elif unit.lower() == "k":
            numbers.append(number * 1000)
    return numbers
