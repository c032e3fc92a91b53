"""The keys of a manifest, and the releases that lack them.

A key without `NotRequired` is in the folders of every release. The comment "since" names the first release that could
write a key; docs/upgrading.md explains the letters of 0.1.0. Never fill in an absent key when a manifest is read: its
absence can mean "unknown", and the next session would write the guess to the folder.
"""

from collections.abc import Sequence
from typing import Any, NotRequired, TypedDict

from ..designs.resolved_settings import StoredSettings

__all__ = ["Doubts", "Identity", "Manifest", "PlanDescription", "Session"]


class _Design(TypedDict):
    """The keys that the identity and the description of the plan share."""

    model: str
    factors: dict[str, list[Any]]
    side_by_side: bool
    where: str | None
    replicates: int
    seed: int
    record: list[str]

    # Only some sweeps have these.
    control: NotRequired[list[str]]  # since 0.1.0-B; the factors whose last level makes the control runs
    seeds: NotRequired[str]  # since 0.1.0-C; "own" if each point has its own seed
    block: NotRequired[int]  # since 0.4.0; the number of consecutive points that share a seed; absent for 1
    listed_seeds: NotRequired[list[int]]  # since 0.6.0; the seed of each replicate, if the user listed them


class Identity(_Design):
    """Everything that determines the numbers. Its levels are exact, and its code is that of the first session."""

    code: dict[str, Any]
    versions: dict[str, str]


class PlanDescription(_Design):
    """What a reader of the results needs. Its levels are labels, and its model is an address."""

    runs: int
    columns: dict[str, dict[str, list[Any]]]  # the dtype, unit and meaning of each column, by frame
    scenario: dict[str, Any]  # the JSON schema, with the defaults of the first session
    settings: NotRequired[StoredSettings]  # the resolved values of all other parameters
    former_settings: NotRequired[list[dict[str, Any]]]  # from the migration; further values for each point

    has: NotRequired[list[str] | None]  # since 0.1.0-B; None until a run has shown the features
    theory: NotRequired[list[str]]  # since 0.1.0-B
    networks: NotRequired[list[Any]]  # since 0.1.0-B
    model_name: NotRequired[str]  # since 0.1.0-C
    headlines: NotRequired[list[str]]  # since 0.2.0
    counts_final_links: NotRequired[bool]  # since 0.7.0
    typed: NotRequired[dict[str, list[Any]]]  # since 0.11.0; if absent, the typed levels are unknown
    ambiguous: NotRequired[list[str]]  # since 0.11.0


class Doubts(TypedDict):
    """The keys of a session that say why the runs before it may be out of date."""

    repeat_differed: NotRequired[bool]  # since 0.5.0
    changed_inputs: NotRequired[list[str]]  # since 0.8.0


class Session(Doubts):
    """A call that wrote to the folder."""

    started: str
    finished: str | None
    found: int  # the number of runs that the folder had at the start
    command: str
    platform: str
    git: dict[str, Any] | None
    versions: dict[str, str]

    code: NotRequired[dict[str, Any]]  # since 0.1.0-B
    runs: NotRequired[list[list[int]]]  # since 0.1.0-B; ranges of run numbers, which a killed session lacks
    keeps_typed: NotRequired[bool]  # since 0.11.0

    # Only some sessions have these.
    cautions: NotRequired[list[Any]]  # since 0.7.0
    fingerprints: NotRequired[dict[str, Any]]  # since 0.11.0; checksums of what the user's parts built


class Manifest(TypedDict):
    """The content of `manifest.json`, without its checksum."""

    format: int
    identity: Identity
    plan: PlanDescription
    sessions: list[Session]
    counts: dict[str, int]

    files: NotRequired[dict[str, str]]  # since 0.1.0-B
    corrections: NotRequired[list[str]]  # since 0.1.0-C
    cautions: NotRequired[list[Any]]  # since 0.7.0; if absent, they are derived from the runs

    # The user's code and words. Older folders can have such code without naming it.
    source: NotRequired[dict[str, str]]  # since 0.1.0-B
    parts: NotRequired[dict[str, Any]]  # since 0.1.0-B
    carried: NotRequired[list[str]]  # since 0.4.0
    wording: NotRequired[dict[str, Any]]  # since 0.5.0
    classes: NotRequired[list[dict[str, Any]]]  # since 0.6.0
    unrestorable: NotRequired[list[str]]  # since 0.7.0
    choices: NotRequired[dict[str, list[str]]]  # since 0.8.0

    # Only some sweeps have these.
    study: NotRequired[dict[str, Any]]  # since 0.1.0-A
    part: NotRequired[str]  # since 0.1.0-B
    until: NotRequired[dict[str, Any]]  # since 0.1.0-B; the fields of a `Precision`
    needed: NotRequired[Sequence[int]]  # since 0.1.0-B; with `until`, the replicates of each point
    answers: NotRequired[int]  # since 0.1.0-C
    study_answer: NotRequired[Any]  # since 0.3.0
    study_preview: NotRequired[bool | None]  # since 0.3.0
    asks_for_attacks: NotRequired[bool]  # since 0.9.0
    later_attacks: NotRequired[list[str]]  # since 0.10.0
    study_expected_cautions: NotRequired[dict[str, str] | None]  # since 0.10.0
