"""Nemesis: the effect of planned faults on a replicated store.

**Question.** A nemesis is a plan of faults. How much does each plan slow down Raft, PBFT and HotStuff, and which plans
break them?
**Design.** Each protocol runs on the smallest number of servers that tolerates two faults: 5 for Raft, and 7 for the
others. There are nine nemeses, including those of Jepsen's tests:

- There are no faults.
- Each leader crashes 5 rounds after its election, and restarts 30 rounds later. This affects at most two servers.
- All servers restart, one every 17 rounds.
- All messages from two of the servers to the others are lost.
- A bridge: only one server can talk to both halves of the servers.
- A ring: each server can talk only to its nearest neighbours in a ring, so each server reaches a different majority.
- Message delays have no bound until round 120.
- Two servers lose their disks every 23 rounds.
- Two servers lose their disks every 23 rounds, and the servers form the same ring.

After a restart, a server has only the state that it persisted. PBFT persists nothing. In the plan in which all servers
restart, the study therefore only pauses the servers of PBFT, so that they keep their state. If leaders crash, those of
PBFT lose their state. The protocol tolerates this, because it affects at most two servers.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["nemesis"]

_CALM = "uniform(low=0.5, high=1.5)"
_ONE_WAY = f"{_CALM} + partition(groups=[[0, 1]], blocks=out, at=20, until=120)"
_BRIDGE = f"{_CALM} + bridge(at=20, until=120)"
_RING = f"{_CALM} + majority-ring(at=20, until=120)"
_LATE = "exponential(mean=5) + stabilisation(at=120, bound=1.5)"

_HUNTED = "hunting(at=5, recover=30, loses=memory)"
_RESTARTED = "crash(at=10, recover=6, loses=memory, stagger=17)"
_PAUSED = "crash(at=10, recover=6, stagger=17)"
_LOST = "crash(at=40, recover=3, loses=disk, every=23)"

nemesis = Study(
    name="nemesis",
    question="What do crashes, restarts, partitions and lost disks cost a replicated store, and does safety hold?",
    answer=Answer(
        "Faults cost time, but safety held wherever it is proven. Crashing its leaders raised HotStuff's mean latency "
        "from {calm:.1f} to {hunted:.1f} rounds. Raft has no guarantee for lost disks, and it can indeed violate "
        "safety: this happened when each server also reached a different majority.",
        calm=cell("latency", protocol="hotstuff", nemesis="Calm"),
        hunted=cell("latency", protocol="hotstuff", nemesis="Leaders hunted"),
        lost=cell("safe", protocol="raft", nemesis="Lost disks, majority ring"),
        proven=cell("safe", where="covered > 0", of_rows="least"),
        holds="calm < hunted and lost < proven == 1",
    ),
    model="servers",
    factors={
        "protocol": ["raft", "pbft", "hotstuff"],
        "network": ["complete(n=5)", "complete(n=7)"],
        "f": 2,
        "traitors": [0, 2, 5, 7],
        "conduct": ["silent", _HUNTED, _RESTARTED, _PAUSED, _LOST],
        "channel": [_CALM, _ONE_WAY, _BRIDGE, _RING, _LATE],
        "clients": 3,
        "commands": 20,
        "keys": 2,
        "pause": 5,
        "max_steps": 1500,
    },
    where=(
        "(protocol == 'raft') == (network == 'complete(n=5)') and ("
        "traitors == 0 and conduct == 'silent'"
        " or traitors == 2 and conduct.str.contains('disk') and channel.str.contains('ring')"
        " or not channel.str.contains('partition|bridge|ring|stabilisation') and ("
        "traitors == 2 and conduct.str.contains('hunting|disk')"
        " or protocol == 'raft' and traitors == 5 and conduct.str.contains('crash.*memory')"
        " or protocol == 'hotstuff' and traitors == 7 and conduct.str.contains('crash.*memory')"
        " or protocol == 'pbft' and traitors == 7 and not conduct.str.contains('silent|loses')))"
    ),
    replicates=30,
    seed=1,
    record=(),
    measures=("nemesis",),
    figures=("nemesis",),
    small=Small(replicates=1),
)
