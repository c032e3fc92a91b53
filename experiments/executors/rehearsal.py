"""The rehearsal of a sweep with language models: find missing answers, test the server, and estimate the requests.

Some runs are made without a server. They read the records, and get random valid answers where records are missing.
These stand-ins are never stored. The test request is a real request of the sweep, so its answer is not wasted.
"""

import json
from collections.abc import Sequence
from contextlib import suppress
from logging import getLogger
from typing import Any, NamedTuple

import numpy as np

from ...agents.language.answer_files import PROMPT_SET
from ...agents.language.asking import Request, Worded, answered_by, ask
from ...agents.language.meter import BudgetError, is_same_model, label
from ...agents.language.records import Answer, InMemory, Records, key_of, using
from ...core.debugging import interrupt_on_quit
from ...core.errors import InputError, quote_value
from ...core.side_effects import SideEffectError
from ..plans.plan import Plan
lazy from ...agents.language.scripted import any_valid

__all__ = ["check_workers_suit_language_models", "preview_requests", "rehearse_requests"]

_LOG = getLogger(__name__)
_SAMPLE_SIZE = 12  # number of runs for the estimate
_CHARACTERS_PER_TOKEN = 4
# Stand-ins avoid these moves, because random negotiators would otherwise end a session after about two moves.
_ENDING_MOVES = ("accept", "leave")


class _TestRequest(NamedTuple):
    """A request that tests the server of a language model.

    `is_real` says that the sweep will send the same request. This is certain only for the first missing request of a
    run, because the later ones can depend on stand-ins.
    """

    request: Request
    is_real: bool


def check_workers_suit_language_models(
    plan: Plan, workers: int, cluster: Any, time_limit: float | None
) -> None:
    """Raise InputError if the runs with speakers cannot be computed in this way."""
    if cluster is not None:
        raise InputError(
            "runs with a language model or a person cannot use a cluster, because they share their answers through "
            "the results folder",
            "remove the cluster, and raise ACCORD_LLM_PARALLEL for more simultaneous requests",
        )
    # a speaker is a language model or a person that decides for a party
    speakers = (speaker for point_speakers in plan.points.speakers.values() for speaker in point_speakers)
    main_process_speaker = next((speaker for speaker in speakers if not speaker.in_threads), None)
    if main_process_speaker is not None and (workers > 1 or time_limit is not None):
        setting = f"workers={workers}" if workers > 1 else f"time_limit={time_limit:g}"
        raise InputError(
            f"{setting}: {main_process_speaker} can only answer in the main process", f"remove {setting}"
        )


def rehearse_requests(plan: Plan, runs: Sequence[int], records: Sequence[Records]) -> dict[str, Answer]:
    """Test each language model whose answers these runs still need, and log an estimate of the requests.

    The function reads the `records`, and does not change them. It returns the new answers that the runs will use, by
    the checksums of their requests. The caller records them.

    Raises InputError if an answer is missing, and there is no server, or the server refuses the test request.
    """
    costs, test_requests = _sample_runs(plan, runs, records)
    usable_answers = _Rehearsal(records)
    model_names = {}  # for each tested model, the name in the request and the name in the server's answer
    token_ratios = []
    for name, (request, is_real) in test_requests.items():
        # the answer is kept only if the sweep will send the same request
        store = usable_answers if is_real else _Rehearsal(records)
        try:
            with using(store):
                ask(request)
        except BudgetError:  # the sweep keeps the earlier answers, and then stops
            break
        answer = store.find(key_of(request)) or {}
        model_names[name] = request["model"], str(answer.get("model", ""))
        token_ratio = answer.get("tokens", 0) / _estimate_tokens(request)
        token_ratios.append(token_ratio or 1)  # 1 if the server reports no tokens

    if model_names:
        # Scale the column of tokens by the ratio of counted to estimated tokens. The column of requests stays.
        corrected_costs = costs * [1, np.mean(token_ratios)]
        _LOG.warning(
            "%s answered a test request; %s",
            " and ".join(sorted(model_names)),
            _describe_estimate(corrected_costs),
        )
        _log_other_model_names(model_names)
    return usable_answers.answers


def preview_requests(plan: Plan, runs: Sequence[int], records: Sequence[Records]) -> str:
    """Return the first question that these runs would send, and an estimate of all requests."""
    costs, test_requests = _sample_runs(plan, runs, records)
    if not test_requests:
        return (
            f"Missing runs: {len(runs):,}. A rehearsal without a server found no request to a language model."
        )
    name, (request, _) = next(iter(test_requests.items()))
    chat = "\n\n".join(f"[{message['role']}]\n{message['content']}" for message in request["messages"])
    chat = "\n".join(map(_blank_unprintable, chat.split("\n")))
    return (
        f"The first question to {name}:\n\n{chat}\n\n{_describe_estimate(costs)}. It counts four characters as one "
        "token; some models need three times as many tokens. Nothing was sent."
    )


def _blank_unprintable(line: str) -> str:
    return "".join(letter if letter.isprintable() else " " for letter in line)


def _sample_runs(
    plan: Plan, runs: Sequence[int], records: Sequence[Records]
) -> tuple[Any, dict[str, _TestRequest]]:
    """Make some runs with stand-ins.

    Return the costs, and a test request for each language model by its label. The costs are an array with a row for
    each run that uses a server. All rows are equal: the mean numbers of requests and of tokens in the sampled runs.
    """
    # a label names a language model and its server, and a point is one combination of the factors' levels
    models_by_point: dict[int, set[str]] = {}
    for point, speakers in plan.points.speakers.items():
        served = [speaker for speaker in speakers if speaker.needs_server]
        models_by_point[point] = {
            label({"model": speaker.model, "server": speaker.server}) for speaker in served
        }

    # keep the runs that use a server; the point of a run is its number divided by the replicates
    runs = [run for run in runs if models_by_point.get(run // plan.replicates)]
    # a random sample, because evenly spaced runs can meet the same level of a factor every time
    shuffled_runs = [runs[index] for index in np.random.default_rng(0).permutation(len(runs))]

    costs = []
    test_requests: dict[str, _TestRequest] = {}
    blocked_actions: set[str] = set()
    for number, run in enumerate(shuffled_runs):
        models = models_by_point[run // plan.replicates]
        is_in_sample = number < _SAMPLE_SIZE
        # After the sample, a run is only made to find a request for a model that has none yet. This search ends once a
        # run has been stopped before a side effect.
        seeks_request = not blocked_actions and not models.issubset(test_requests)
        if not is_in_sample and not seeks_request:
            continue
        missing = _list_missing_requests(plan, run, records, blocked_actions)
        asked = [request for request in missing if label(request) in models]
        if is_in_sample:
            costs.append((len(asked), sum(map(_estimate_tokens, asked))))
        for request in asked:
            test_requests.setdefault(label(request), _TestRequest(request, is_real=request is missing[0]))

    if blocked_actions:
        _LOG.warning(
            "the rehearsal stopped before your code could %s, so the sweep may need more requests than it found",
            min(blocked_actions),
        )
    mean_cost = np.mean(costs or [(0, 0)], axis=0)
    return np.tile(mean_cost, (len(runs), 1)), test_requests


def _describe_estimate(costs: Any) -> str:
    """Return the total requests and tokens in words. The totals have two significant digits, and are at least 1."""
    rounded_totals = [float(f"{total:.2g}") for total in costs.sum(axis=0)]
    requests, tokens = (f"{max(total, 1):,.0f}" for total in rounded_totals)
    noun = "run" if len(costs) == 1 else "runs"
    return (
        f"{len(costs):,} {noun} will need about {requests} requests with {tokens} tokens (a "
        "rough estimate from runs with random answers)"
    )


def _log_other_model_names(reported: dict[str, tuple[str, str]]) -> None:
    """Log the models that the servers report under other names. Each entry has the requested and the reported name."""
    for name, (asked, answering) in reported.items():
        if answering and not is_same_model(asked, answering):
            _LOG.warning(
                "the server answers for %s with another model, %s; the results would have a wrong label, unless these "
                "are two names of one model",
                name,
                quote_value(answering),
            )
        elif answering not in ("", asked):
            _LOG.warning("the server reports %s as %s", name, quote_value(answering))

    # warn if one model answers for several requested ones
    answering_models = {answering for _, answering in reported.values() if answering}
    for model in sorted(answering_models):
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
        # Records state the edition of accord's default prompts with which they were made. The oldest edition applies.
        self.edition = min((store.edition for store in records), default=self.edition)

    def find(self, key: str) -> Answer | None:
        with suppress(InputError):
            if new_answer := super().find(key):
                return new_answer
            for records in self._records:
                if recorded_answer := records.find(key):
                    return recorded_answer
        return None

    def __str__(self) -> str:
        return str(self._records[0])


def _list_missing_requests(
    plan: Plan, run: int, records: Sequence[Records], blocked_actions: set[str]
) -> list[Request]:
    """Make a run with stand-ins for the answers that have no record, and return their requests in order.

    If the run is stopped before a side effect, such as writing a file, `blocked_actions` gets its description.
    """
    stand_ins = _Rehearsal(records)
    # a run that fails here fails again in the sweep, which records the error
    with using(stand_ins), answered_by(_make_stand_in), suppress(Exception, SystemExit), interrupt_on_quit():
        try:
            with plan.guard_repeat(run):
                plan.start(run).run()
        except SideEffectError as error:
            blocked_actions.add(error.action)
    return [_extract_request(answer) for answer in stand_ins.answers.values()]


def _extract_request(answer: Answer) -> Request:
    """Return the request of a record with the name of its prompts, which the record of the real answer needs."""
    request = Worded(answer["request"])
    request.prompt_set = answer.get(PROMPT_SET, "")
    return request


def _make_stand_in(request: Request) -> str:
    """Return a random valid answer. It ends a negotiation only if no other move is allowed."""

    def remove_ending_moves(schema: dict[str, Any]) -> dict[str, Any]:
        # in a JSON schema, "enum" lists the allowed values
        if not isinstance(schema.get("enum"), list):
            return schema
        moves = [move for move in schema["enum"] if move not in _ENDING_MOVES]
        return {**schema, "enum": moves or schema["enum"]}

    # the hook visits every object in the request, including those in the JSON schema of the answer
    return any_valid(json.loads(json.dumps(request), object_hook=remove_ending_moves))


def _estimate_tokens(request: Request) -> int:
    """Return the approximate number of tokens in a request and its answer."""
    prompt_length = sum(len(message["content"]) for message in request["messages"])
    answer_length = len(_make_stand_in(request))
    return (prompt_length + answer_length) // _CHARACTERS_PER_TOKEN
