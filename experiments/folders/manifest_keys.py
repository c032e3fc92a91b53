"""The keys of a manifest, and what their absence means.

A key without `NotRequired` is in the folders of every release. Never fill in an absent key when a manifest is read: its
absence can mean "unknown", and the next session would write the guess to the folder.
"""

from collections.abc import Sequence
from typing import Any, NotRequired, TypedDict

__all__ = ["Identity", "Manifest", "PlanDescription", "Session"]


class _Design(TypedDict):
    """The keys that the identity and the description of the plan share."""

    model: str
    factors: dict[str, list[Any]]
    side_by_side: bool
    where: str | None
    replicates: int
    seed: int
    record: list[str]
    control: NotRequired[list[str]]  # the factors whose last level makes the control runs
    block: NotRequired[int]  # the number of consecutive points that share a seed; absent for 1
    seeds: NotRequired[str]  # "own" if each point has its own seed
    listed_seeds: NotRequired[list[int]]  # the seed of each replicate, if the user listed them


class Identity(_Design):
    """Everything that determines the numbers. Its levels are exact, and its code is that of the first session."""

    code: dict[str, Any]
    versions: dict[str, str]


class PlanDescription(_Design):
    """What a reader of the results needs. Its levels are labels, and its model is an address."""

    runs: int
    columns: dict[str, dict[str, list[Any]]]  # the dtype, unit and meaning of each column, by frame
    scenario: dict[str, Any]  # the JSON schema, with the defaults of the first session

    # Folders of 0.1.0 can lack these.
    model_name: NotRequired[str]
    has: NotRequired[list[str] | None]  # None until a run has shown the features
    theory: NotRequired[list[str]]
    headlines: NotRequired[list[str]]
    networks: NotRequired[list[Any]]

    counts_final_links: NotRequired[bool]  # since 0.7.0
    typed: NotRequired[dict[str, list[Any]]]  # since 0.11.0; if absent, the typed levels are unknown
    ambiguous: NotRequired[list[str]]  # since 0.11.0


class Session(TypedDict):
    """A call that wrote to the folder."""

    started: str
    finished: str | None
    found: int  # the number of runs that the folder had at the start
    command: str
    platform: str
    git: dict[str, Any] | None
    versions: dict[str, str]

    # Folders of 0.1.0 can lack these, and a session that was killed has no `runs`.
    code: NotRequired[dict[str, Any]]
    runs: NotRequired[list[list[int]]]  # ranges, each with its first and its last number

    keeps_typed: NotRequired[bool]  # since 0.11.0
    cautions: NotRequired[list[Any]]
    fingerprints: NotRequired[dict[str, Any]]  # of what the user's parts built
    repeat_differed: NotRequired[bool]
    changed_inputs: NotRequired[list[str]]


class Manifest(TypedDict):
    """The content of `manifest.json`, without its checksum."""

    format: int
    identity: Identity
    plan: PlanDescription
    sessions: list[Session]
    counts: dict[str, int]

    # Folders of 0.1.0 can lack these.
    files: NotRequired[dict[str, str]]
    corrections: NotRequired[list[str]]

    cautions: NotRequired[list[Any]]  # since 0.7.0; if absent, they are derived from the runs

    # The user's code and words. Older folders can have such code without naming it.
    source: NotRequired[dict[str, str]]
    parts: NotRequired[dict[str, Any]]
    classes: NotRequired[list[dict[str, Any]]]
    carried: NotRequired[list[str]]
    unrestorable: NotRequired[list[str]]
    choices: NotRequired[dict[str, list[str]]]
    wording: NotRequired[dict[str, Any]]

    # Only some sweeps have these.
    answers: NotRequired[int]
    asks_for_attacks: NotRequired[bool]
    later_attacks: NotRequired[list[str]]
    part: NotRequired[str]
    until: NotRequired[dict[str, Any]]  # the fields of a `Precision`
    needed: NotRequired[Sequence[int]]  # with `until`: the replicates of each point
    study: NotRequired[dict[str, Any]]
    study_answer: NotRequired[Any]
    study_preview: NotRequired[bool | None]
    study_expected_cautions: NotRequired[dict[str, str] | None]
