"""The format of run files: their keys, and how a choice of the schedule becomes one line of JSON."""

import json
from collections.abc import Mapping
from typing import Annotated, Any, Literal

from pydantic import BaseModel, ConfigDict, Field, NonNegativeFloat, model_validator

from ...models.messages.simulation import START, TIMER, Choice, Coin
from ...models.messages.trace import spelled

__all__ = ["FORMAT", "RunFile", "choice_to_json", "run_text"]

FORMAT = 5  # each format has only added keys to the one before


def run_text(content: Mapping[str, Any]) -> str:
    """Return the text of a run file. Each choice has its own line, so that people can edit the schedule."""
    head = {key: value for key, value in content.items() if key != "choices"}
    choices = ",\n  ".join(map(json.dumps, content["choices"]))
    unclosed_head = json.dumps(head, indent=1).removesuffix("\n}")
    return unclosed_head + f',\n "choices": [\n  {choices}\n ]\n}}\n'


def choice_to_json(choice: Choice | Coin, written: bool) -> dict[str, Any]:
    """Return a choice of a schedule as plain JSON values.

    If the schedule was read from a file (`written`), its messages, timers and coins are already texts.
    """
    to_text = str if written else spelled
    if isinstance(choice, Coin):
        return {
            "party": choice.node,
            "event": "coin",
            "what": to_text(choice.key),
            "value": to_text(choice.value),
        }
    # For a start or a timer, a constant takes the place of the sender.
    kind = {START: "start", TIMER: "timer"}.get(choice.sender, "message")
    line: dict[str, Any] = {"time": choice.time, "party": choice.node, "event": kind}
    if kind == "message":
        line["from"] = choice.sender
    if kind != "start":
        line["what"] = to_text(choice.what)
    return line


class _Listed(BaseModel):
    """One choice of the schedule in a run file."""

    model_config = ConfigDict(extra="forbid", strict=True, allow_inf_nan=False)

    time: NonNegativeFloat = Field(0.0)
    party: int = Field(ge=0)
    event: Literal["start", "timer", "message", "coin"]
    sender: int | None = Field(None, alias="from", ge=0)
    what: str | None = None
    value: str | None = None

    @model_validator(mode="after")
    def _check_keys(self) -> _Listed:
        present = {name for name in ("sender", "what", "value") if getattr(self, name) is not None}
        wanted = {"start": set(), "timer": {"what"}, "message": {"sender", "what"}, "coin": {"what", "value"}}
        if present != wanted[self.event]:
            needs = ", ".join(["party", *sorted(wanted[self.event])]).replace("sender", "from")
            raise ValueError(f"a {self.event} must have exactly these keys, besides event and time: {needs}")
        return self

    @property
    def choice(self) -> Choice | Coin:
        if self.event == "coin":
            return Coin(self.party, self.what, self.value)
        # A start has no `what` in the file. It gets the text of None.
        sender = {"start": START, "timer": TIMER}.get(self.event, self.sender)
        return Choice(self.party, sender, self.what or spelled(None), self.time)  # type: ignore[arg-type]


class _Origin(BaseModel):
    """The settings, code and versions that determine a run."""

    model_config = ConfigDict(extra="allow", strict=True)

    factors: dict[str, Any]
    code: dict[str, str | None]
    versions: dict[str, str]


class _Part(BaseModel):
    """The address of a class in the user's own file, and the checksums of its code."""

    model_config = ConfigDict(extra="forbid", strict=True)

    address: str
    source: dict[str, str]


class RunFile(BaseModel):
    """The content of a run file."""

    model_config = ConfigDict(extra="forbid", strict=True)

    format: int
    revision: int = 0
    model: str
    scenario: dict[str, Any]
    seed: int = Field(ge=0)
    replicate: int = Field(ge=0)
    verdict: dict[str, str]
    made_by: _Origin
    parts: dict[str, _Part] = {}
    classes: list[dict[str, Any]] = []
    # `files` and `networks` have their contents in Base64. The name of a network is a checksum with ".npz".
    files: dict[str, str] = {}
    networks: dict[Annotated[str, Field(pattern=r"^[0-9a-f]{64}\.npz$")], str] = {}
    answers: dict[str, dict[str, Any]] = {}
    # the remaining fields are those of `Schedule`
    until: str | None  # the property whose violation ends the run
    prompt: bool  # whether the messages of a party to itself arrive at once
    cut: bool  # whether the run was cut off after these choices
    choices: list[_Listed]
