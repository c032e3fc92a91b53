"""The warnings of a sweep about what happened in its runs."""

from collections import Counter, defaultdict
from collections.abc import Mapping
from warnings import warn

from ...agents.party.lies import NO_LIE
from ...core.errors import NoEffectWarning, SettingWarning, shortened
from .design import Design

__all__ = ["describe_shared_seeds", "warn_of_runs", "warn_of_shared_seeds"]


def warn_of_runs(cautions: Mapping[int, tuple[str, ...]], design: Design, replicates: int) -> None:
    """Issue each caution of some runs once. A lack of lies counts only if all runs of a setting have it."""
    for sentence in sorted(
        {sentence for sentences in cautions.values() for sentence in sentences} - {NO_LIE}
    ):
        warn(sentence, SettingWarning, stacklevel=2)
    counts = Counter(run // replicates for run, sentences in cautions.items() if NO_LIE in sentences)
    idle = sorted(point for point, count in counts.items() if count == replicates)
    if idle and design.control and "conduct" in design.control:
        idle = [point for point, control in zip(idle, design.controls(idle), strict=True) if point != control]
    if idle:
        setting = ", ".join(f"{factor}={shortened(level)}" for factor, level in design.point(idle[0]).items())
        others = f" (the first of {len(idle)} such settings)" if len(idle) > 1 else ""
        warn(f"with {setting}{others}, {NO_LIE}", NoEffectWarning, stacklevel=2)


def warn_of_shared_seeds(seeds: Mapping[int, int], replicates: int) -> None:
    """Warn once if the replicates of a setting gave Mesa the same seed."""
    if finding := describe_shared_seeds(seeds, replicates):
        warn(
            f"{finding}; give your constructor the parameter rng=None, call super().__init__(rng=rng) and set no "
            "other seed, or vary your own seed with replicates=1",
            SettingWarning,
            stacklevel=2,
        )


def describe_shared_seeds(seeds: Mapping[int, int], replicates: int) -> str:
    """Return how many replicates of a setting share a seed; empty if none do. `seeds` has each run's `model_seed`."""
    by_point: defaultdict[int, Counter[int]] = defaultdict(Counter)
    for run, seed in sorted(seeds.items()):
        by_point[run // replicates][seed] += 1

    for counts in by_point.values():
        seed, count = counts.most_common(1)[0]
        if count > 1 and 2 * count >= counts.total():  # a few drawn seeds can be equal by chance
            shared = f"the seed {seed}" if seed >= 0 else "one seed"
            return (
                f"{count} of {counts.total()} replicates of a setting share {shared} in Mesa's generators, so they "
                "are not independent and intervals are too narrow"
            )
    return ""
