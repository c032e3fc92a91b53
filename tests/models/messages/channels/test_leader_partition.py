"""A partition that moves with the leader."""

from accord.models import Generals, Servers
from accord.models.messages.channels import channels
from accord.models.messages.channels.leader_partition import LeaderPartition


def test_only_the_latest_leader_is_apart_from_the_other_servers() -> None:
    led: list[tuple[float, int, int]] = []
    told = LeaderPartition().among(3, 5).following(led)

    def apart() -> set[tuple[int, int]]:
        return {(a, b) for a in range(5) for b in range(5) if a != b and told.crosses(a, b)}

    assert apart() == {(0, 1), (0, 2), (1, 0), (2, 0)}
    led += [(3.0, 0, 1), (9.0, 2, 2)]
    assert apart() == {(2, 0), (2, 1), (0, 2), (1, 2)}


def test_in_a_row_it_also_follows() -> None:
    led = [(3.0, 1, 1)]
    row = (channels.choose("uniform") + LeaderPartition()).among(3, 3).following(led)
    assert row.stages[1].crosses(1, 2)
    assert not row.stages[1].crosses(0, 2)


def test_nothing_is_answered_while_each_leader_is_cut_off() -> None:
    settings = {"network": "complete(n=5)", "protocol": "raft", "commands": 10, "pause": 3, "rng": 1}
    model = Servers(channel="leader-partition(at=40, until=140)", **settings).run()
    answers = [time for time, *_ in model.simulation.returned.values()]
    assert len(answers) == 20
    assert not [time for time in answers if 45 < time < 140]
    assert len({node for time, node, _ in model.simulation.led if 40 <= time <= 140}) > 1
    assert model.outcome()["covered"]
    assert model.verdict.violated == ()


def test_without_leaders_party_0_is_apart() -> None:
    model = Generals(channel="leader-partition(until=5)", protocol="bracha", rng=1).run()
    assert not any(model.simulation.decisions[1:])
