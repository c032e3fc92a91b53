"""Restored levels: the levels of a folder as the user typed them. Whatever rebuilds a sweep reads its levels here.

Parts come back as texts, such as "ring(n=20)". Folders of versions up to 0.10.0 have no typed forms (see
`designs/typed_levels.py`). Their wording shows the typed texts of networks, but nothing shows a tuple.
"""

import re
import sys
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import lru_cache
from typing import Any

from ...core.errors import InputError
from ...core.parameters import is_of_accord
from ...core.typed_text import format_as_typed
from ...models.agreement import AgreementModel
from ...models.catalogue import models
from ...models.networks.topologies import Topology, topologies
from ..designs.level_forms import restore_level
from ..designs.typed_levels import is_label_ambiguous
from ..designs.typed_values import read_typed_form
from .manifest_keys import Manifest

__all__ = [
    "find_imported_class",
    "is_network_known",
    "keep_known_parameters",
    "list_ambiguous_factors",
    "read_former_settings",
    "restore_factors",
    "restore_typed_level",
]


_NEEDS_FILE = re.compile(r"\b(?:file|given)\(|\.py:")


def find_imported_class(name: str) -> Any:
    """Return a class with a name such as "mine.Door", or raise InputError if its module is not imported."""
    words = name.split(".")
    for length in range(len(words) - 1, 0, -1):
        with suppress(KeyError, TypeError):
            owner: Any = sys.modules[".".join(words[:length])]
            for word in words[length:]:
                owner = vars(owner)[word]  # `getattr` could run code
            return owner
    raise InputError(f"{name} is not imported", "import it first")


def restore_typed_level(
    manifest: Manifest,
    factor: str,
    place: int,
    find_class: Callable[[str], Any] = find_imported_class,
    report_loss: Callable[[str], None] = lambda _: None,
) -> Any:
    """Return the level at a place of a factor. `read_typed_form` explains the last two arguments."""
    form = _find_typed_form(manifest, factor, place)
    if form is not None:
        return read_typed_form(form, find_class, report_loss)
    label = manifest["plan"]["factors"][factor][place]
    return restore_level(label, manifest["identity"]["factors"][factor][place])


def restore_factors(manifest: Manifest) -> dict[str, list[Any]]:
    """Return the levels of each factor as a call or a study would list them, with parts as texts.

    This imports no code, and a level that needs some remains its label.
    """
    factors = {}
    for factor, labels in manifest["plan"]["factors"].items():
        factors[factor] = list(labels)
        for place, label in enumerate(labels):
            is_dict = isinstance(label, str) and label.startswith("{")
            if is_dict or _find_typed_form(manifest, factor, place) is not None:
                with suppress(InputError):
                    factors[factor][place] = restore_typed_level(manifest, factor, place)
    return factors


def read_former_settings(manifest: Manifest, point: int) -> dict[str, Any]:
    """Return the former defaults that a point needs beside its levels."""
    by_point = manifest["plan"].get("former_settings")
    return by_point[point] if by_point else {}


def keep_known_parameters[T](model: type[AgreementModel], settings: Mapping[str, T]) -> dict[str, T]:
    """Return stored settings without those parameters that a built-in model no longer has."""
    if not is_of_accord(model):
        return dict(settings)
    fields = model.Scenario.model_fields
    return {name: value for name, value in settings.items() if name.partition(".")[0] in fields}


def list_ambiguous_factors(manifest: Manifest) -> list[str]:
    """Return the factors whose labels alone can lead to other runs than the typed levels."""
    plan = manifest["plan"]
    if "typed" in plan:
        return list(plan["ambiguous"])

    words = _get_typed_words(manifest)
    networks = list(filter(None, (_parse_typed_words(label, words) for label in words)))
    if not networks:
        return []
    model = models.get(plan["model"])
    is_ambiguous = model is None or any(
        is_label_ambiguous(model, plan["factors"], network) for network in networks
    )
    return ["network"] if is_ambiguous else []


def is_network_known(manifest: Manifest, place: int) -> bool:
    """Return whether a folder shows for certain how the network at a place was typed."""
    plan = manifest["plan"]
    if "typed" in plan:
        return True
    # paired levels can share a label, of which the wording has only the first text
    return not plan["side_by_side"] and str(plan["factors"]["network"][place]) in _get_typed_words(manifest)


def _find_typed_form(manifest: Manifest, factor: str, place: int) -> Any:
    """Return the typed form of a level; None if its label is all that the folder has."""
    plan = manifest["plan"]
    labels = plan["factors"][factor]
    if "typed" in plan:
        forms = plan["typed"].get(factor, ())
        return forms[place] if len(forms) == len(labels) else None  # an earlier version may have added levels
    if factor != "network":
        return None
    network = _parse_typed_words(labels[place], _get_typed_words(manifest))
    return None if network is None else format_as_typed(network)


def _get_typed_words(manifest: Manifest) -> dict[str, str]:
    """Return the texts that the user typed for networks, by label. Networks with names have none."""
    wording = manifest.get("wording", {}).get("network", {})
    named = dict(wording.get("names", ()))
    return {label: words for label, words in wording.get("typed", ()) if label not in named}


def _parse_typed_words(label: Any, words_by_label: Mapping[str, str]) -> Topology | None:
    """Return the network that the user typed, if it has more parameters than its label states."""
    words = words_by_label.get(str(label))
    if words in (None, label) or _NEEDS_FILE.search(f"{label} {words}"):
        return None
    return _parse_if_longer(label, words)


@lru_cache(maxsize=1_000)  # a manifest is read many times
def _parse_if_longer(label: str, words: str) -> Topology | None:
    try:
        network: Topology = topologies.choose(words)
    except InputError:  # an earlier version can have known other names
        return None
    return network if str(network) == label != format_as_typed(network) else None
