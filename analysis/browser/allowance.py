"""The runs in which a page may use a language model. Each request can cost the owner of the server money.

A visitor can open any address. A page therefore asks a language model only in the run that the owner has named on the
command line. Runs of the results folder read its records, and never ask.
"""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any

from ...agents.language.answer_files import AnswerFiles
from ...agents.language.asking import only_records
from ...agents.language.meter import Meter, count_requests_with
from ...agents.language.records import Answer, InMemory, kept_in, using
from ...agents.language.speaker import find_language_model_parts
from ...core.errors import InputError
from .address import Address
lazy from ...models.scenario import Scenario

__all__ = ["Allowance", "without_answers"]

_REFUSAL = (
    "this page uses a language model only with the settings and the seed that were named when its server was started, "
    "or that are in its results folder; start the server with these settings: accord watch MODEL FACTOR=LEVEL --seed N"
)


class _OnlyRecorded(InMemory):
    """The answers of a results folder, if there is one. A missing answer is an error, so that no request is sent."""

    def __init__(self, folder: Path | None) -> None:
        super().__init__({})
        self._files = None if folder is None else AnswerFiles(folder)
        if self._files is not None:
            self.edition = self._files.edition  # the number of the default set of prompts

    def find(self, key: str) -> Answer:
        answer = None if self._files is None else self._files.find(key)
        if not answer:
            raise InputError(_REFUSAL)
        return answer


@dataclass
class Allowance:
    """The runs of a site that may use a language model.

    `results` is the results folder. `named` is the run of the command line, if it has a language model or a person. Its
    answers are kept, so that no visitor causes the same request again. All visitors share its budget in `meter`.
    """

    results: Path | None = None
    named: Address | None = None
    meter: Meter = field(default_factory=Meter)
    _answers: dict[str, Answer] = field(default_factory=dict, init=False, repr=False)

    def records(self, scenario: Scenario, address: Address) -> Callable[[], AbstractContextManager[Any]]:
        """Return a function whose ``with`` block supplies the answers of language models in a run.

        Raises InputError if the run needs a language model, and is not allowed.
        """
        if not any(speaker.needs_server for speaker in find_language_model_parts(scenario)):
            return nullcontext
        # `Address.of` writes the settings in one standard form, and leaves out the step and the moves.
        run_address = Address.of(address.model, scenario, address.seed, address.replicate)
        if run_address == self.named:
            return self._permit_requests
        if self.results is None:
            raise InputError(_REFUSAL)
        # Any other run may only read the answers that are recorded in the results folder.
        return partial(using, _OnlyRecorded(self.results))

    @contextmanager
    def _permit_requests(self) -> Iterator[None]:
        """Permit requests inside the ``with`` block. Their answers are kept, and they count against the budget."""
        with kept_in(self._answers), count_requests_with(self.meter):
            yield

    def serving(self) -> AbstractContextManager[None]:
        """Return the ``with`` block of the server. Without a named run, no thread can send a request inside it."""
        return only_records(_REFUSAL) if self.named is None else nullcontext()


def without_answers() -> AbstractContextManager[object]:
    """Return a ``with`` block that refuses all requests to language models in this thread."""
    return using(_OnlyRecorded(None))
