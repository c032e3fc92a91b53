"""Built parts: fingerprints of the networks, bargains and other things that the user's parts build.

A folder stores only the settings of such a part, so the table of nodes, measures and replays build it again. The result
can be another one, because the user's code can read variables and files. Each session therefore keeps fingerprints, to
which later calls compare what they build. As for a function, some examples stand for a random part.
"""

import json
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from hashlib import sha256
from typing import Any

import numpy as np

from ...core.by_party import walk_named_parts
from ...core.copies import own_copies
from ...core.parameters import OWN_NAME, has_own_code, is_of_accord
from ...core.side_effects import forbid_side_effects
from ...models.networks.built import build
from ...models.networks.network import Network
from ...models.networks.schemes import Scheme
from ...models.networks.topologies import Topology, find_innermost_topology
from ...models.networks.topologies._function import FromFunction
from ...models.opinions.setup import build_fixed_network_and_weights
from ...models.scenario import Scenario
from ...models.seeds import seed_global_numbers
from .value_checksums import compute_value_checksum

__all__ = [
    "MAX_BUILDERS",
    "Builder",
    "find_builders",
]

MAX_BUILDERS = 200
"""The largest number of builders in a session. In a sample, each point can have its own."""


@dataclass(frozen=True)
class Builder:
    """A part of the user that builds something. A scheme of weights also needs a `topology`."""

    part: Any
    topology: Any = None

    @property
    def key(self) -> str:
        """A checksum of the parameters, which is the same in all processes."""
        forms = [part.canonical() for part in (self.part, self.topology) if part is not None]
        return sha256(json.dumps(forms, sort_keys=True, default=str).encode()).hexdigest()[:16]

    @property
    def is_random(self) -> bool:
        """Whether each replicate gets another result."""
        return bool((self.topology or self.part).is_random)

    def list_fingerprints(self, examples: int) -> list[str]:
        """Return the fingerprints of some examples, or the only one if the part is not random; none after an error."""
        with suppress(Exception, SystemExit):  # the runs report such errors
            if not self.is_random:
                return [self._take_fingerprint(0)]
            # no run needs these examples, so they must leave the user's object and files as they are
            copies, _ = own_copies(vars(self))
            with forbid_side_effects():
                return [Builder(**copies)._take_fingerprint(seed) for seed in range(examples)]
        return []

    def _take_fingerprint(self, seed: int) -> str:
        if self.topology is not None and not self.is_random:
            return compute_value_checksum(build_fixed_network_and_weights(self.topology, self.part)[1])

        built = build(self.topology or self.part, np.random.default_rng(seed), changing=True)
        if self.topology is not None:
            with seed_global_numbers(self.part):
                return compute_value_checksum(self.part.matrix(built))
        if isinstance(built, Network):
            return compute_value_checksum([built.digest, built.attributes, built.delays])
        return compute_value_checksum(getattr(built, "digest", built))


class _FunctionBuilder(Builder):
    """A function that the rows of a result name, as in "mine.py:draw". Its canonical form has its fingerprints."""

    @property
    def key(self) -> str:
        return str(self.part)

    def list_fingerprints(self, examples: int) -> list[str]:
        return list(self.part.canonical()["examples"])


def find_builders(scenario: Scenario) -> Iterator[Builder]:
    """Yield the parts of a scenario that build something with code of the user, also those inside wrappers."""
    network: Any = vars(scenario).get("network")
    source = find_innermost_topology(network) if isinstance(network, Topology) else None
    if type(source) is FromFunction and hasattr(source.function, OWN_NAME):
        yield _FunctionBuilder(source)
    if not has_own_code(scenario):
        return

    for _, part in walk_named_parts(scenario):
        if is_of_accord(type(part)):
            continue
        if isinstance(part, Scheme) and network is not None:
            yield Builder(part, getattr(scenario, "topology", network))
        elif hasattr(part, "build") and hasattr(part, "is_random"):
            yield Builder(part)
