"""Bounds: reject scenarios that are too large for the browser, before any memory is used for them.

Anyone who can reach the server can open any address. No address may exhaust the memory of the machine. This
module limits networks, single numbers and steps. `accord.models.limits` has the browser's limits for the sizes that
scenarios state, such as parties times dimensions.
"""

from ...core.errors import InputError, shorten_text
from ...core.parameters import Parameters, get_name_for_errors
from ...models.agreement import AgreementModel
from ...models.declarations import Feature
from ...models.limits import DEALING_STEPS, LINKS, PARTIES, STEPS, LargeSize

__all__ = ["require_watchable", "require_watchable_step"]

_SWEEP_ADVICE = "or run the model without the browser: accord sweep"
_COUNT = 1_000_000  # limit of each whole-number parameter, such as the number of traders, levels or events
_UNLIMITED_FIELDS = ("seed", "salt", "keys", "max_steps")  # large values need no memory at the start


def require_watchable(parameters: Parameters) -> None:
    """Raise an InputError if an object with parameters, such as a scenario or a network, is too large for the browser.

    >>> from accord.models.networks import topologies
    >>> require_watchable(topologies.choose("complete(n=20000)"))
    Traceback (most recent call last):
    ...
    accord.core.errors.InputError: complete(n=20000): edges=199,990,000 is above the browser's limit of 250,000; ...
    """
    # `accord.models.limits` creates a LargeSize only to report a size above the browser's limit.
    if isinstance(parameters, LargeSize):
        raise InputError(f"{parameters.refusal}, {_SWEEP_ADVICE}")

    # The size of a network is the pair of its numbers of nodes and edges.
    size = getattr(parameters, "size", None)
    nodes, edges = size if isinstance(size, tuple) else (0, 0)
    counts_and_limits = [("nodes", nodes, PARTIES.in_browser), ("edges", edges, LINKS.in_browser)]
    for field in type(parameters).model_fields:
        value = getattr(parameters, field)
        if type(value) is int and field not in _UNLIMITED_FIELDS:
            counts_and_limits.append((field, value, _COUNT))

    for name, count, limit in counts_and_limits:
        if count > limit:
            # An object with a size, such as a network, is named with its parameters: "complete(n=20000)".
            owner = str(parameters) if size else get_name_for_errors(type(parameters))
            count_text = shorten_text(f"{round(count):,}")
            raise InputError(
                f"{owner}: {name}={count_text} is above the browser's limit of {limit:,}",
                f"use a smaller value, {_SWEEP_ADVICE}",
            )


def require_watchable_step(model: AgreementModel) -> None:
    """Raise an InputError if the next step exceeds the limit on steps, or that on steps times dealing parties."""
    next_step = model.clock + 1
    STEPS.require(next_step)
    network = getattr(model, "network", None)
    if network is not None and Feature.DEALS in (model.has or ()):
        DEALING_STEPS.require(next_step * network.n)
