"""A user's lock or recovery is asked in each round."""

from math import isnan

from accord.agents.deadlock import Recovery, Response
from accord.agents.deadlock.equal_back_off import EqualBackOff
from accord.agents.locks import Kind, Lock, Operation
from accord.analysis.subjects.deadlock import end
from accord.models import Deadlock, Locks


def test_a_waiting_thread_chooses_each_operation_anew():
    found_values = []

    class Counting(Lock):
        _calls: int = 0

        def operation(self, thread, state):
            self._calls += 1
            return Operation(Kind.ADD, "sum", self._calls)

        def after(self, thread, state, found):
            found_values.append(found)
            return state

    Locks(lock=Counting(), threads=3, max_steps=4, rng=1).run()
    assert found_values == [sum(range(calls + 1)) for calls in range(12)]


class Timeout(EqualBackOff):
    """The oldest process backs off in the third round."""

    _rounds: int = 0

    def respond(self, ages, rng):
        self._rounds += 1
        return Response([int(age == 0 and self._rounds == 3) for age in ages])


def test_a_recovery_may_wait():
    outcome = Deadlock(recovery=Timeout(), processes=4, rng=1).run().outcome()
    assert outcome == {"ended": "finished", "recovery_time": 3, "restarts": 1, "finished": 4}
    assert isnan(end(Timeout(), 4).rounds)


def test_a_recovery_may_draw_without_saying_so():
    class Coins(Recovery):
        def respond(self, ages, rng):
            return Response(rng.random(len(ages)) < 0.1)

    assert {Deadlock(recovery=Coins(), rng=seed).run().outcome()["ended"] for seed in range(5)} == {
        "finished"
    }


def test_a_recovery_that_settles_has_one_attempt():
    class Idle(Recovery):
        settles = True

        def respond(self, ages, rng):
            return Response(ages < 0)

    model = Deadlock(recovery=Idle(), rng=1).run()
    assert (model.outcome()["ended"], model.clock) == ("repeats", 1)
