"""The sizes of each model, for the benchmark `growth`."""

from collections.abc import Callable
from functools import partial
from typing import Any, NamedTuple

from accord.models import models

__all__ = ["MODELS", "Run"]

_UNLIMITED = 10_000_000  # the greatest `max_steps`


class Run(NamedTuple):
    """A run of a model with a size n. It is judged, and records its steps, its parties and the model's own frames.

    Parameters
    ----------
    n, size
        The smaller size, and what it counts.
    settings
        Returns the parameters for a size.
    column
        The column of the run that counts the work. By default, the work is the size.
    reason
        Why time or memory may grow faster than the work.
    """

    n: int
    size: str
    settings: Callable[[int], dict[str, Any]]
    column: str = ""
    reason: str = ""

    @property
    def work(self) -> str:
        return self.column.removesuffix("_made") or "size"

    def prepared(self, name: str, n: int) -> Callable[[], float]:
        """Return a function that makes the run, and returns its work."""
        model, settings = models[name], self.settings(n)

        def run() -> float:
            # a market that records its offers cannot use the compiled loop
            frames = [frame for frame in model.frame_outcomes if (name, frame) != ("market", "offers")]
            record = ("steps", "parties", *frames)
            row = model(rng=1, record=record, **settings).run().recorded().run
            return row[self.column] if self.column else n

        return run


def _sized(parameter: str, **others: Any) -> Callable[[int], dict[str, Any]]:
    """Return settings in which the size is one parameter, or replaces N in the texts of the parameters."""

    def settings(n: int) -> dict[str, Any]:
        filled = {
            name: each.replace("N", str(n)) if isinstance(each, str) else each
            for name, each in others.items()
        }
        return filled | {parameter: n} if parameter else filled

    return settings


_with = partial(_sized, "")
_sparse = partial(_with, network="random-regular(n=N, d=6)")
_complete = partial(_with, network="complete(n=N)")
_steps = partial(_sized, "max_steps")
_long = partial(_sized, max_steps=_UNLIMITED)


def _units(n: int, **others: Any) -> dict[str, Any]:
    units = [[0.01 + unit / n / 100, 2, 0, 0, 90] for unit in range(n)]
    case = {"name": "given", "units": units, "demand": 40 * n}
    return {"case": case, "network": f"ring(n={n})", "max_steps": 50, **others}


_PATIENT = "random-back-off(p=1e-12)"  # the deadlock lasts
_TRADERS = "uniform(buyers=N, sellers=N)"
_BIDDERS = "private-values(buyers=N)"
_DISTANCES = "each pair of nodes has a distance"
_STATE = "a party's state is immutable, so each message copies its entries for all parties"
_CONCURRENT = "the check of linearizability tries orders of all concurrent commands"

MODELS: dict[str, tuple[Run, ...] | str] = {
    "averaging": (
        Run(10_000, "parties", _sparse(rule="w-msr", traitors=2, max_steps=30), "messages"),
        Run(
            10_000, "neighbours of a hub", _with(network="star(n=N)", rule="median", max_steps=20), "messages"
        ),
        Run(600, "steps", _steps(network="ring(n=200)"), "messages"),
    ),
    "biased-averaging": (
        Run(3_000, "parties", _sparse(max_steps=30)),
        Run(2_000, "steps", _steps(network="ring(n=500)"), "steps"),
    ),
    "chain": (
        Run(300, "miners", _sparse(max_steps=100), reason=_DISTANCES),
        Run(200_000, "blocks", _steps(), "steps"),
    ),
    "coalition": (
        Run(
            16, "countries", _sized("countries"), "steps", "all countries compare their payoffs in each step"
        ),
    ),
    "deadlock": (
        Run(100, "processes", _sized("processes", recovery=_PATIENT, max_steps=5_000)),
        Run(1_000, "steps", _steps(recovery=_PATIENT), "steps"),
    ),
    "disks": (
        Run(300, "commands", _long("commands"), "messages"),
        Run(30, "clients", _sized("clients"), "messages"),
        Run(200, "servers", _complete(), "messages"),
        Run(100_000, "keys", _sized("keys", commands=300), "hashes"),
    ),
    "dispatch": (
        Run(150, "units", _units, reason="the default feedback needs an eigenvalue of a dense matrix"),
        Run(3_000, "units with a given feedback", partial(_units, feedback=1e-3)),
        Run(
            50,
            "units with VCG payments",
            partial(_units, payment="vcg"),
            reason="each payment needs the optimum of all other units",
        ),
        Run(1_000, "steps", _long("", events="demand(at=N, to=800)"), "steps"),
    ),
    "exchange": (
        Run(3_000, "parties", _complete(max_steps=20), "encounters"),
        Run(300, "steps", _steps(exchange="coin", endowment="equal"), "encounters"),
    ),
    "generals": (
        Run(40, "parties with Bracha's broadcast", _complete(), "messages"),
        Run(30, "parties with flood set", _complete(protocol="flood-set", f=1), "messages", _STATE),
        Run(1_000, "rounds", _long("", protocol="flood-set(rounds=N)"), "messages"),
    ),
    "ledgers": (
        Run(200, "nodes with PBFT", _complete(max_steps=3), reason="each node sends to each other node"),
        Run(3_000, "blocks with proof of work", _steps(ledger="proof-of-work"), "steps"),
    ),
    "legislature": (
        Run(30_000, "members", _complete(discount=0.9)),
        Run(500, "rounds", _steps(generosity=0, discount=0.9), "proposals"),
    ),
    "locks": (
        Run(6, "threads", _sized("threads", max_steps=3_000)),
        Run(2_000, "steps", _steps(), "steps"),
    ),
    "market": (
        Run(
            3_000,
            "buyers and sellers",
            _sized("shouts", valuation=_TRADERS, periods=1),
            "shouts_made",
            "each deal renews the ordered list of all traders with units left",
        ),
        Run(
            1_000,
            "pairs in a call auction",
            _with(valuation=_TRADERS, institution="call-auction", trader="zero-intelligence", periods=2),
        ),
        Run(
            500,
            "pairs with posted prices",
            _with(valuation=_TRADERS, institution="posted-prices", trader="zero-intelligence", periods=2),
        ),
        Run(2_000, "bidders", _with(valuation=_BIDDERS, institution="english"), "shouts_made"),
        Run(300, "periods", _long("periods"), "shouts_made"),
    ),
    "matching": (
        Run(
            120,
            "parties",
            _sparse(max_steps=50),
            "edges",
            "a direct solver finds the equilibrium of up to 2,700 parties",
        ),
        Run(500, "steps", _steps(network="path(n=500)", matching="leaving"), "steps"),
    ),
    "negotiation": (
        Run(
            3_000,
            "rounds",
            _long(
                "deadline", tactic="micro", rivals="time-dependent(trade_off=0.1, beta=0.01)", domain="pie"
            ),
            "offers",
        ),
        Run(50_000, "outcomes", _with(domain="pie(steps=N)"), "outcome_count"),
        Run(30, "parties at one table", _complete(domain="random(parties=N)")),
        Run(30, "tables", _with(network="ring(n=N)"), "offers"),
    ),
    "optimisation": (
        Run(2_000, "parties", _sparse(max_steps=30), "messages", "the step size needs an eigenvalue"),
        Run(
            2_000, "rows", _with(data="random(features=3, rows=N)", loss="logistic", ridge=0.1, max_steps=30)
        ),
        Run(1_000, "steps", _steps(network="ring(n=1000)"), "messages"),
    ),
    "price-ledger": (
        Run(200, "servers", _sparse(mechanism="averaging", traitors=10, max_steps=10), "messages"),
        Run(
            10, "witnesses", _sized("witnesses", mechanism="signed-quorum", network="ring(n=200)"), "messages"
        ),
    ),
    "registers": (
        Run(200, "commands", _long("commands"), "messages"),
        Run(20, "clients", _sized("clients"), "messages", _CONCURRENT),
        Run(100, "servers", _complete(), "messages"),
    ),
    "sampling": (
        Run(
            3_000,
            "voters",
            _sized("voters", max_steps=20),
            "messages",
            "SciPy's hypergeometric chances get slower with the number of voters",
        ),
        Run(1_000, "steps", _steps(traitors=300), "messages"),
    ),
    "servers": (
        Run(150, "commands", _long("commands", protocol="raft"), "messages"),
        Run(20, "clients", _sized("clients", protocol="raft"), "messages", _CONCURRENT),
        Run(14, "servers with PBFT", _complete(protocol="pbft", commands=2), "messages"),
    ),
    "settlement": (
        Run(80, "buyers and sellers", _with(valuation=_TRADERS, periods=1), "quotes"),
        Run(30, "periods", _long("periods"), "messages"),
        Run(24, "servers", _sized("servers", periods=1), "messages"),
    ),
    "shards": (
        Run(30_000, "nodes", _sized("nodes", traitors=1_000)),
        Run(3_000, "steps", _steps(traitors=200), "steps"),
    ),
    "swarm": (
        Run(5_000, "robots", lambda n: {"robots": n, "side": n**0.5 / 2, "max_steps": 10}),
        Run(200, "steps", _steps(noise=2), "steps"),
    ),
    "treaty": (
        Run(30, "countries", _complete(domain="random(parties=N, reservation=0.2)"), "messages"),
        Run(100_000, "outcomes", _with(network="complete(n=2)", domain="pie(steps=N)")),
    ),
    "two-generals": (Run(100, "rounds", _sized("rounds", strategy="random-key"), "messages"),),
    "vectors": (
        Run(4_000, "parties", _sparse(max_steps=10), "messages"),
        Run(100, "dimensions", _sized("dimensions", max_steps=100), "bytes"),
        Run(1_000, "steps", _steps(network="ring(n=200)", rule="linear"), "messages"),
    ),
}
"""The runs of each model, or the reason why it has no size."""
