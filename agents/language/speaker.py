"""Speaker: what all parts share that let a language model decide."""

import json
import os
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any, ClassVar, Literal, Self

from pydantic import Field, NonNegativeFloat, field_validator

from ...core.by_party import PerParty
from ...core.fields import declare_optional_count
from ...core.parameters import Parameters
from .asking import Request, Worded, ask
from .prompts import SETS, Prompts, prompts_of
from .reading import split_answer
from .records import current, key_of, usages
from .server import SERVER_NAME

__all__ = ["InvalidAnswers", "Refused", "Speaker", "find_language_model_parts"]

_CODE_BLOCK = re.compile(r"\s*```(?:json)?(.*)```\s*", re.DOTALL)
# These parameters adapt requests to a server. `extra` may contain neither them nor the fields that accord sets.
_REQUEST_SETTINGS = ("server", "max_tokens", "strict", "extra", "omit")
_RESERVED = {"model", "messages", "temperature", "seed", "stream", "n", *_REQUEST_SETTINGS}
_speaker_classes_in_use: set[type] = set()
"""The classes of which this process has made a speaker."""


class InvalidAnswers(Exception):  # noqa: N818  # it is a result of the run, not a fault of the program
    """A speaker gave no valid answer in all its tries. The message has the last reason."""


class Refused(InvalidAnswers):
    """A model refused to answer (`kind` is "refusal"), or a filter stopped its answer ("filtered").

    `text` has its words.
    """

    def __init__(self, model: str, kind: str, text: str) -> None:
        super().__init__(model, kind, text)
        self.kind = kind
        self.text = text

    def __str__(self) -> str:
        what = "refused to answer" if self.kind == "refusal" else "was stopped by a content filter"
        return f"{self.args[0]} {what}" + (f": {self.text!r}" if self.text else "")


class Speaker(Parameters):
    """Base class of the tactics, traders and conducts that ask a language model.

    Attributes
    ----------
    needs_server : bool
        False if the answers come from somewhere else, such as a person.
    in_threads : bool
        Whether a sweep may make several runs at once. If False, the runs also stay in the main process.
    """

    needs_server: ClassVar[bool] = True
    in_threads: ClassVar[bool] = True

    model: str = Field(
        min_length=1, title="Language model", description="name of the language model on the server"
    )
    temperature: NonNegativeFloat = Field(
        1.0, title="Sampling temperature", description="randomness of the answers"
    )
    role: str = Field(
        "", title="Further instructions", description="further instructions for the language model"
    )
    tries: int = Field(
        3,
        ge=1,
        title="Maximum attempts per decision",
        description="largest number of answers that are requested for one decision",
    )
    server: str = Field(
        "",
        title="Language model server",
        description="name of a server, whose address is in ACCORD_LLM_URL_NAME",
    )
    max_tokens: int | None = declare_optional_count(
        "largest number of tokens in an answer", title="Maximum answer length (tokens)"
    )
    strict: bool = Field(
        False, title="Strict JSON schema", description="whether the request marks its JSON schema as strict"
    )
    extra: str = Field(
        "", title="Further request fields", description="further fields of each request, such as {top_p: 0.9}"
    )
    omit: tuple[Literal["response_format", "seed", "temperature"], ...] = Field(
        (),
        title="Omitted request fields",
        description="fields that are not sent: seed, temperature or response_format",
    )
    prompts: str | None = Field(
        None,
        title="Prompt templates",
        description="templates of the questions: first, second, third, or the path of a TOML file; none: third, or "
        "the set with which the recorded answers began",
    )

    @field_validator("prompts", mode="before", check_fields=False)
    @classmethod
    def _can_be_read(cls, value: Any) -> Any:
        choice = os.fspath(value) if isinstance(value, os.PathLike) else value
        if isinstance(choice, str):
            prompts_of(choice)  # raises an error if the prompts cannot be read
        return choice

    @field_validator("server", check_fields=False)
    @classmethod
    def _is_name(cls, name: str) -> str:
        if not re.fullmatch(SERVER_NAME, name):
            raise ValueError(
                "write a name of small letters, digits and _; put the address into ACCORD_LLM_URL_NAME"
            )
        return name

    @field_validator("extra", mode="before", check_fields=False)
    @classmethod
    def _as_json(cls, value: Any) -> str:
        """Keep the fields as a text, because parameters must be hashable."""
        try:
            fields = json.loads(value or "{}") if isinstance(value, str) else value
            text = json.dumps({**fields}, sort_keys=True, allow_nan=False)  # ** accepts only a mapping
        except ValueError, TypeError, RecursionError:
            raise ValueError("write names with JSON values, such as extra={top_p: 0.9}") from None
        if reserved := sorted(_RESERVED.intersection(fields)):
            raise ValueError(f"{reserved[0]} is a parameter or is set by accord; remove it from extra")
        return text if fields else ""

    @field_validator("omit", mode="before", check_fields=False)
    @classmethod
    def _as_list(cls, value: Any) -> Any:
        return (value,) if isinstance(value, str) else value

    def canonical(self) -> dict[str, Any]:
        """Return the parameters as plain JSON values, with the checksum of a user's file of prompts.

        Unused settings of requests are left out, so that they do not change the identity of a stored sweep.
        """
        parameters = dict(super().canonical())
        for name in _REQUEST_SETTINGS:
            if not parameters.get(name):
                parameters.pop(name, None)

        # If the prompts come from a user's file, their name is the checksum of its content.
        if self.prompts not in (None, *SETS):
            parameters["sha256"] = self.wording.name
        return parameters

    @property
    def wording(self) -> Prompts:
        """The set of prompts. Without a choice, it depends on the records, so that their answers are found."""
        # `current()` returns the recorded answers. Their edition, from 1 to 3, is the number of the set of prompts
        # with which they began. An answer is found only if the same prompt is used again. Answers of edition 1 do not
        # name their set, so the name stays empty.
        if self.prompts is None and current().edition == 1:
            return prompts_of("first")._replace(name="")
        return self._named_wording

    @property
    def _named_wording(self) -> Prompts:
        """The chosen set of prompts, or else the default of the records, but at least the second set."""
        edition = max(current().edition, 2)
        default_set = SETS[edition - 1]  # SETS has the names "first", "second" and "third"
        prompts = prompts_of(self.prompts or default_set)
        if prompts.name in SETS:
            return prompts
        return prompts._replace(edition=edition)  # a user's file follows the edition of the records

    def _add_server_settings(self, request: dict[str, Any]) -> dict[str, Any]:
        """Return a request with the settings for its server. `Server.answer` applies them.

        An omitted field stays in the request, so that replicates with different seeds do not share an answer.
        """
        if self.strict:
            response_format = request["response_format"]
            strict_schema = {**response_format["json_schema"], "strict": True}
            request = {**request, "response_format": {**response_format, "json_schema": strict_schema}}
        extra = json.loads(self.extra or "{}")
        omit = sorted(set(self.omit))
        settings = {"server": self.server, "max_tokens": self.max_tokens, "extra": extra, "omit": omit}
        return request | {name: value for name, value in settings.items() if value}

    def __new__(cls, /, *_values: Any, **_parameters: Any) -> Self:
        """Note the class, so that `find_language_model_parts` can skip its search while no speaker exists."""
        # Unlike `__init__`, this method is also called for copies and unpickled objects.
        _speaker_classes_in_use.add(cls)
        return super().__new__(cls)

    def answer_to(self, request: Request) -> str:
        """Return the text of the answer to a request."""
        return ask(request)

    def decide_on[Move](
        self,
        kind: str,
        facts: Mapping[str, str],
        schema: Mapping[str, Any],
        check: Callable[[dict[str, Any]], Move],
        *,
        luck: float,
    ) -> Move:
        """Fill the templates of a kind of decision with facts, and `decide`."""
        rules, question = (self.wording.filled(kind, part, facts) for part in ("rules", "question"))
        return self.decide(rules, question, schema, check, luck=luck)

    def decide[Move](
        self,
        rules: str,
        situation: str,
        schema: Mapping[str, Any],
        check: Callable[[dict[str, Any]], Move],
        *,
        luck: float,
    ) -> Move:
        """Ask until an answer is valid, and return what `check` makes of it.

        An invalid answer goes back to the model with the reason. It is never replaced by a move. The system text is
        `rules`, followed by the role. `situation` is the question. Not every server enforces the JSON `schema`. `check`
        turns the JSON object of an answer into a move, or raises a ValueError with the reason. `luck` is a random
        number from 0 to 1, which determines the seed of the request.

        Raises InvalidAnswers if `tries` answers were invalid. Raises Refused, and does not ask again, if the model
        refuses or a filter stops its answer.
        """
        messages = [
            {"role": "system", "content": f"{rules}\n\n{self.role}" if self.role else rules},
            {"role": "user", "content": situation},
        ]
        settings = {
            "model": self.model,
            "temperature": self.temperature,
            "seed": int(luck * 2**31),
            "response_format": {"type": "json_schema", "json_schema": {"name": "move", "schema": schema}},
        }

        wording = self.wording
        for _ in range(self.tries):
            # `Worded` is a request that also carries the name of its set of prompts.
            request = Worded(self._add_server_settings({**settings, "messages": messages}))
            request.prompt_set = wording.name
            # The answer is a text. If it comes from `ask`, it also has the attributes of `Said`.
            answer = self.answer_to(request)
            text = str(answer)
            outcome = getattr(answer, "outcome", "answer")
            if outcome in ("refusal", "filtered"):
                raise Refused(self.model, outcome, text)

            try:
                if getattr(answer, "is_invalid", False):
                    raise ValueError("the answer must be one JSON object of the required form")
                return check(_read_answer(text, wording, is_cut=outcome == "cut"))
            except ValueError as error:
                reason = "the answer was cut off, so it must be shorter" if outcome == "cut" else str(error)

            # The answer is invalid. Each run in progress counts it, and the next request tells the model why.
            for usage in usages():
                usage.invalid.add(key_of(request))
            messages = [
                *messages,
                {"role": "assistant", "content": text},
                {"role": "user", "content": wording.filled("invalid", "question", {"reason": reason})},
            ]

        tries = f"{self.tries} {'try' if self.tries == 1 else 'tries'}"
        raise InvalidAnswers(f"{self.model} gave no valid answer in {tries}: {reason}")


def _read_answer(text: str, wording: Prompts, *, is_cut: bool) -> dict[str, Any]:
    """Return the JSON object in an answer, or raise ValueError. Later sets of prompts accept more text around it."""
    if wording.is_first:
        return _parse_json_answer(text)
    # From the third set on, JSON may stand between sentences. In an answer that was cut off, it could be a draft.
    searches_for_json = wording.edition > 2 and not is_cut
    _, json_text = split_answer(text, searches=searches_for_json)
    return _parse_json_answer(json_text)


def _parse_json_answer(text: str) -> dict[str, Any]:
    """Return the JSON object that is the whole answer. It may be in a code block of Markdown."""
    fenced = _CODE_BLOCK.fullmatch(text)
    try:
        answer = json.loads(fenced[1] if fenced else text, parse_constant=int)  # int refuses NaN and Infinity
    except ValueError, RecursionError:
        answer = None
    # This message becomes a part of the next request. The message of `json` is not used, because it can change with
    # the version of Python, and the request would then no longer match its recorded answer.
    if not isinstance(answer, dict):
        raise ValueError("the answer must be one JSON object, without other text")
    return answer


def find_language_model_parts(part: object) -> list[Speaker]:
    """Return the speakers in a scenario or in another part, also those inside other parts.

    Most programs make no speaker, and then the answer takes no time.
    """
    return list(_walk_speakers(part)) if _speaker_classes_in_use else []


def _walk_speakers(value: object) -> Iterator[Speaker]:
    """Yield the speakers in a value, at any depth of its parameters, dicts, lists and tuples."""
    if isinstance(value, Speaker):
        yield value
    for element in _list_contents(value):
        yield from _walk_speakers(element)


def _list_contents(value: object) -> Sequence[object]:
    """Return the values directly inside a value, if they can be or contain speakers."""
    if isinstance(value, Parameters):
        fields = [value.__dict__[name] for name in type(value).model_fields]
        values_of_parties = value.by_node if isinstance(value, PerParty) else ()
        return [*fields, value.model_extra, *values_of_parties]
    if isinstance(value, dict):
        return [*value.values()]
    if isinstance(value, list):
        return value
    # Tuples of numbers are skipped, because they can be very long.
    if isinstance(value, tuple) and value and not isinstance(value[0], int | float):
        return value
    return ()
