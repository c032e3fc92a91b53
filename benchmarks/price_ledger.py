"""The model price-ledger: the time of a round with ten times as many servers.

Each server has four links, and a tenth of the servers lie. The number of witnesses stays at 13, because every server
forwards the signed vote of each witness. The time is that of a whole run without its setup, divided by its rounds.
"""

from collections.abc import Iterator
from functools import partial

from accord.agents.mechanisms import mechanisms
from accord.models import PriceLedger

from ._timing import fastest

SIZES = (200, 2000)
REPEATS = 5


def measure() -> Iterator[str]:
    """Yield the time of a round at both sizes, for each mechanism."""
    for mechanism in mechanisms:
        models = [[_model(mechanism, servers) for _ in range(REPEATS)] for servers in SIZES]
        seconds = fastest(REPEATS, *(partial(_run_next, iter(same_size)) for same_size in models))
        small, large = (time / same_size[0].clock for time, same_size in zip(seconds, models, strict=True))
        yield (
            f"{mechanism}: {1000 * small:.2f} ms a round with {SIZES[0]} servers, and {large / small:.1f} times as "
            f"long with {SIZES[1]:,} (target: about 10)"
        )


def _model(mechanism: str, servers: int) -> PriceLedger:
    network = f"random-regular(n={servers}, d=4)"
    return PriceLedger(
        mechanism=mechanism, network=network, witnesses=13, traitors=servers // 10, max_steps=30, rng=1
    )


def _run_next(models: Iterator[PriceLedger]) -> None:
    next(models).run()
