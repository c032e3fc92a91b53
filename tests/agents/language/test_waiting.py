"""Teams: threads compute one at a time, and stop without a further request."""

import pytest
from accord.agents.language.waiting import Stopped, Team, pause, waiting_for

pytestmark = pytest.mark.quick


def test_a_member_lets_others_compute_only_while_it_waits() -> None:
    team = Team()
    with team.member():
        assert team._computing.locked()
        with waiting_for("key") as must_send:
            assert must_send
            assert not team._computing.locked()
        assert team._computing.locked()


def test_a_stopped_team_ends_pauses_and_discards_late_answers() -> None:
    team = Team()
    with team.member():
        with pytest.raises(Stopped), waiting_for("key"):
            team.stopped.set()
        with pytest.raises(Stopped):
            pause(1000)
    with pytest.raises(Stopped), team.member():
        pass
