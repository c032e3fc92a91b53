"""The rehearsal of a sweep with language models: find missing answers, test the server, and estimate the requests.

Some runs are made without a server. They read the records, and get random valid answers where records are missing.
These stand-ins are never stored. The test request is a real request of the sweep, so its answer is not wasted.
"""

import json
from collections.abc import Sequence
from contextlib import suppress
from logging import getLogger
from typing import Any

import numpy as np

from ...agents.language.answer_files import PROMPT_SET
from ...agents.language.asking import Request, Worded, answered_by, ask
from ...agents.language.meter import BudgetError, is_same_model, label
from ...agents.language.records import Answer, InMemory, Records, key_of, using
from ...core.debugging import interrupt_on_quit
from ...core.errors import InputError, quote_value
from ...core.side_effects import SideEffectError
from ..designs.plan import Plan

__all__ = ["check_workers_suit_language_models", "preview_requests", "rehearse_requests"]

_LOG = getLogger(__name__)
_SAMPLE = 12  # number of runs for the estimate
_ENDINGS = ("accept", "leave")  # random negotiators would end a session after two moves


def check_workers_suit_language_models(
    plan: Plan, workers: int, cluster: Any, time_limit: float | None
) -> None:
    """Raise InputError if the runs with speakers cannot be computed in this way."""
    if cluster is not None:
        raise InputError(
            "runs with a language model or a person cannot use a cluster, because they share their answers through "
            "the results folder; remove the cluster, and raise ACCORD_LLM_PARALLEL for more simultaneous requests"
        )
    speakers = (speaker for of_point in plan.points.speakers.values() for speaker in of_point)
    alone = next((speaker for speaker in speakers if not speaker.in_threads), None)
    if alone is not None and (workers > 1 or time_limit is not None):
        setting = f"workers={workers}" if workers > 1 else f"time_limit={time_limit:g}"
        raise InputError(f"{setting}: {alone} can only answer in the main process; remove {setting}")


def rehearse_requests(plan: Plan, runs: Sequence[int], records: Sequence[Records]) -> dict[str, Answer]:
    """Test each language model whose answers these runs still need, and log an estimate of the requests.

    The function reads the `records`, and does not change them. It returns the new answers that the runs will use, by
    the checksums of their requests. The caller records them.

    Raises InputError if an answer is missing, and there is no server, or the server refuses the test request.
    """
    sizes, tests = _sample_runs(plan, runs, records)
    first = _Rehearsal(records)
    reported = {}
    factors = []
    for name, (request, is_real) in tests.items():
        # later requests of a run contain stand-ins, so their answers are of no use
        store = first if is_real else _Rehearsal(records)
        try:
            with using(store):
                ask(request)
        except BudgetError:  # the sweep keeps the earlier answers, and then stops
            break
        answer = store.find(key_of(request)) or {}
        reported[name] = request["model"], str(answer.get("model", ""))
        factors.append(answer.get("tokens", 0) / _tokens(request) or 1)

    if reported:
        _LOG.warning(
            "%s answered a test request; %s",
            " and ".join(sorted(reported)),
            _estimate(sizes * [1, np.mean(factors)]),
        )
        _tell_models(reported)
    return first.answers


def preview_requests(plan: Plan, runs: Sequence[int], records: Sequence[Records]) -> str:
    """Return the first question that these runs would send, and an estimate of all requests."""
    sizes, tests = _sample_runs(plan, runs, records)
    if not tests:
        return (
            f"Missing runs: {len(runs):,}. A rehearsal without a server found no request to a language model."
        )
    name, (request, _) = next(iter(tests.items()))
    chat = "\n\n".join(f"[{message['role']}]\n{message['content']}" for message in request["messages"])
    chat = "\n".join(map(_blank_unprintable, chat.split("\n")))
    return (
        f"The first question to {name}:\n\n{chat}\n\n{_estimate(sizes)}. It counts four characters as one token; "
        "some models need three times as many tokens. Nothing was sent."
    )


def _blank_unprintable(line: str) -> str:
    return "".join(letter if letter.isprintable() else " " for letter in line)


def _sample_runs(
    plan: Plan, runs: Sequence[int], records: Sequence[Records]
) -> tuple[Any, dict[str, tuple[Request, bool]]]:
    """Make some runs with stand-ins.

    Return the expected requests and tokens of each run, and a request for each model. The flag of a
    request says whether the sweep will really send it.
    """
    models: dict[int, set[str]] = {}
    for point, speakers in plan.points.speakers.items():
        served = [speaker for speaker in speakers if speaker.needs_server]
        models[point] = {label({"model": speaker.model, "server": speaker.server}) for speaker in served}

    runs = [run for run in runs if models.get(run // plan.replicates)]
    # random places, because regular ones can meet the same level of a factor every time
    order = [runs[place] for place in np.random.default_rng(0).permutation(len(runs))]

    sizes = []
    tests: dict[str, tuple[Request, bool]] = {}
    stops: set[str] = set()
    for number, run in enumerate(order):
        if number >= _SAMPLE and (stops or models[run // plan.replicates] <= tests.keys()):
            continue
        missing = _missing(plan, run, records, stops)
        asked = [request for request in missing if label(request) in models[run // plan.replicates]]
        if number < _SAMPLE:
            sizes.append((len(asked), sum(map(_tokens, asked))))
        for request in asked:
            tests.setdefault(label(request), (request, request is missing[0]))

    if stops:
        _LOG.warning(
            "the rehearsal stopped before your code could %s, so the sweep may need more requests than it found",
            min(stops),
        )
    return np.tile(np.mean(sizes or [(0, 0)], axis=0), (len(runs), 1)), tests


def _estimate(sizes: Any) -> str:
    requests, tokens = (f"{max(float(f'{total:.2g}'), 1):,.0f}" for total in sizes.sum(axis=0))
    noun = "run" if len(sizes) == 1 else "runs"
    return (
        f"{len(sizes):,} {noun} will need about {requests} requests with {tokens} tokens (a "
        "rough estimate from runs with random answers)"
    )


def _tell_models(reported: dict[str, tuple[str, str]]) -> None:
    """Log the models that the servers report under other names. Each entry has the requested and the reported name."""
    for name, (asked, answering) in reported.items():
        if answering and not is_same_model(asked, answering):
            _LOG.warning(
                "the server answers for %s with another model, %s; the results would have a wrong label, unless these "
                "are two names of one model",
                *(name, quote_value(answering)),
            )
        elif answering not in ("", asked):
            _LOG.warning("the server reports %s as %s", name, quote_value(answering))

    for model in sorted({answering for _, answering in reported.values() if answering}):
        names = sorted({asked for asked, answering in reported.values() if answering == model})
        if len(names) > 1:
            _LOG.warning(
                "%s get the same model, %s, so the sweep cannot compare them",
                " and ".join(names),
                quote_value(model),
            )


class _Rehearsal(InMemory):
    """Records that read the real ones, and keep new answers in memory. Damaged answers count as missing."""

    def __init__(self, records: Sequence[Records]) -> None:
        super().__init__({})
        self._records = records
        self.edition = min((place.edition for place in records), default=self.edition)

    def find(self, key: str) -> Answer | None:
        with suppress(InputError):
            answers = (records.find(key) for records in self._records)
            return super().find(key) or next(filter(None, answers), None)
        return None

    def __str__(self) -> str:
        return str(self._records[0])


def _missing(plan: Plan, run: int, records: Sequence[Records], stops: set[str]) -> list[Request]:
    """Make a run with stand-ins for the answers that have no record, and return their requests in order.

    If the run is stopped before a side effect, `stops` gets its description.
    """
    stand_ins = _Rehearsal(records)
    # a run that fails here fails again in the sweep, which records the error
    with using(stand_ins), answered_by(_stand_in), suppress(Exception, SystemExit), interrupt_on_quit():
        try:
            with plan.guard_repeat(run):
                plan.start(run).run()
        except SideEffectError as error:
            stops.add(error.find_action(str(error)))
    return [_request_of(answer) for answer in stand_ins.answers.values()]


def _request_of(answer: Answer) -> Request:
    """Return the request of a record with the name of its prompts, which the record of the real answer needs."""
    request = Worded(answer["request"])
    request.prompt_set = answer.get(PROMPT_SET, "")
    return request


def _stand_in(request: Request) -> str:
    """Return a random valid answer, which goes on if it can."""
    from ...agents.language.scripted import any_valid  # other sweeps start faster without its HTTP server

    def going_on(part: dict[str, Any]) -> dict[str, Any]:
        if not isinstance(part.get("enum"), list):
            return part
        moves = [move for move in part["enum"] if move not in _ENDINGS]
        return {**part, "enum": moves or part["enum"]}

    return any_valid(json.loads(json.dumps(request), object_hook=going_on))


def _tokens(request: Request) -> int:
    """Return the tokens of a request and its answer, if a token has four characters."""
    return (sum(len(message["content"]) for message in request["messages"]) + len(_stand_in(request))) // 4
