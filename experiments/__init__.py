"""Experiments: designs, sweeps, studies, and the folders with their results."""

from typing import TYPE_CHECKING

from ..core.lazy import attach

if TYPE_CHECKING:
    from .answer import Answer as Answer
    from .answer import cell as cell
    from .designs.named_levels import named as named
    from .environments import environment as environment
    from .maintenance.verifying import Fault as Fault
    from .maintenance.verifying import verify as verify
    from .model_checking.exploring import explore as explore
    from .plans.dry import dry_run as dry_run
    from .reading.estimates import estimates as estimates
    from .replays.replaying import VersionWarning as VersionWarning
    from .replays.run_file import read_run as read_run
    from .replays.run_file import write_run as write_run
    from .result import Result as Result
    from .sharing.bundling import bundle as bundle
    from .sharing.comparing import compare as compare
    from .sharing.merging import merge as merge
    from .study import Study as Study
    from .study import read_study as read_study
    from .sweeps import resume as resume
    from .sweeps import sweep as sweep

__getattr__, __dir__ = attach(__name__)
