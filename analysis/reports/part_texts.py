"""The texts of parts, such as networks and mechanisms, for readers who do not know accord's defaults."""

from collections.abc import Sequence
from typing import Any

from ...core.parameters import Parameters, get_public_name, list_changed_parameters
from ...core.typed_text import format_parameter
from ...experiments.folders.manifest_keys import Manifest
from ...experiments.folders.restored_levels import restore_factors

__all__ = ["are_of_one_kind", "find_typed_networks", "format_shared_parameters"]


def find_typed_networks(manifest: Manifest) -> dict[str, str]:
    """Return the networks whose labels omit a typed parameter, as in ``{"harary(n=12)": "harary(k=3, n=12)"}``."""
    labels = manifest["plan"]["factors"].get("network", ())
    levels = restore_factors(manifest).get("network", ())
    pairs = zip(labels, levels, strict=True)
    texts = [(label, level) for label, level in pairs if isinstance(level, str)]
    return {label: text for label, text in texts if text != label}


def format_shared_parameters(parts: Sequence[Parameters]) -> str:
    """Return the text of parts of one kind, with the given parameters on which they agree.

    >>> from accord.models.networks.topologies import topologies
    >>> format_shared_parameters([topologies.choose(f"shuffled(of=harary(k=3, n={n}))") for n in (8, 12)])
    'shuffled(of=harary(k=3))'
    """
    # a part can join several components, as in "exponential + loss"
    by_component = zip(*(part.joined for part in parts), strict=True)
    return " + ".join(map(_format_component, by_component))


def _format_component(variants: Sequence[Parameters]) -> str:
    first = variants[0]
    given = first.model_fields_set | list_changed_parameters(first)
    settings = []
    for name in type(first).model_fields:
        values = [vars(variant)[name] for variant in variants]
        if name not in given or values[0] is None:
            continue
        texts = {format_parameter(variant, name) for variant in variants}
        if len(texts) == 1:
            settings.append(f"{name}={texts.pop()}")
        elif are_of_one_kind(values):
            settings.append(f"{name}={format_shared_parameters(values)}")

    entry = get_public_name(type(first))
    return f"{entry}({', '.join(settings)})" if settings else entry


def are_of_one_kind(values: Sequence[Any]) -> bool:
    """Return whether the values are parts that differ only in their parameters."""
    if not all(isinstance(value, Parameters) for value in values):
        return False
    return len({tuple(map(type, value.joined)) for value in values}) == 1
