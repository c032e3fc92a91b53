"""Experiments: designs, sweeps, studies, and the folders with their results."""

from ..core.lazy import attach
lazy from .answer import Answer as Answer
lazy from .answer import cell as cell
lazy from .designs.named_levels import named as named
lazy from .environments import environment as environment
lazy from .maintenance.verifying import Fault as Fault
lazy from .maintenance.verifying import verify as verify
lazy from .model_checking.exploring import explore as explore
lazy from .plans.dry import dry_run as dry_run
lazy from .reading.estimates import estimates as estimates
lazy from .replays.replaying import VersionWarning as VersionWarning
lazy from .replays.run_file import read_run as read_run
lazy from .replays.run_file import write_run as write_run
lazy from .result import Result as Result
lazy from .sharing.bundling import bundle as bundle
lazy from .sharing.comparing import compare as compare
lazy from .sharing.merging import merge as merge
lazy from .study import Study as Study
lazy from .study import read_study as read_study
lazy from .sweeps import resume as resume
lazy from .sweeps import sweep as sweep

__getattr__, __dir__ = attach(__name__)
