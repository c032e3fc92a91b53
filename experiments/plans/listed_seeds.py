"""Listed seeds: as in `mesa.batch_run`, each seed of a list makes one replicate, and reaches Mesa unchanged."""

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import replace
from itertools import islice
from numbers import Integral
from typing import Any

from ...core.errors import InputError, quote_value
from ...core.parameters import get_public_name
from ...models.mesa_model import MesaModel
from .plan import Plan, check_integer

__all__ = ["add_listed_seeds", "read_listed_seeds"]

_MAX_SEEDS = 1_000_000


def read_listed_seeds(seed: Any, replicates: int) -> tuple[int, ...]:
    """Return the seeds in a list, a range or an array; empty for a single value. Invalid seeds raise InputError."""
    is_collection = isinstance(seed, Iterable) and not isinstance(seed, str | bytes | Mapping)
    if not is_collection or getattr(seed, "ndim", 1) == 0:
        return ()

    given = f"seed={quote_value(seed)}"
    values = [*islice(seed, _MAX_SEEDS + 1)]
    if not 0 < len(values) <= _MAX_SEEDS:
        raise InputError(f"{given} must list between 1 and {_MAX_SEEDS:,} seeds, such as seed=[3, 7]")
    for value in values:
        if isinstance(value, bool) or not isinstance(value, Integral) or not 0 <= int(value) < 2**63:
            raise InputError(f"{given} must list non-negative integers below 2**63, such as seed=[3, 7]")

    seeds = tuple(map(int, values))
    commonest, count = Counter(seeds).most_common(1)[0]
    if count > 1:
        raise InputError(
            f"{given} repeats {commonest}, so these replicates would be copies", "list each seed once"
        )

    check_integer("replicates", replicates, 1)
    if replicates not in (1, len(seeds)):
        raise InputError(f"{given} makes one replicate for each seed", f"remove replicates={replicates}")
    return seeds


def add_listed_seeds(plan: Plan, seeds: tuple[int, ...]) -> Plan:
    """Return the plan with one seed for each of its replicates, or raise InputError if it cannot use them."""
    given = f"seed={quote_value(list(seeds))}"
    fix = f"give one seed, and use replicates={len(seeds)}"
    if not issubclass(plan.model, MesaModel):
        raise InputError(
            f"{given}: only a plain Mesa model or a society takes a list of seeds",
            f"for {get_public_name(plan.model)}, {fix}",
        )
    if plan.until is not None:
        raise InputError(f"{given} fixes the number of replicates, but until adds more", fix)
    if plan.design.own_seeds:
        raise InputError(f"{given} would apply to all points, but those of a sample must be independent", fix)
    if "model_seed" in plan.design.levels:
        raise InputError(f"{given} and the factor model_seed both choose Mesa's seed", "remove the factor")
    return replace(plan, listed_seeds=seeds)
