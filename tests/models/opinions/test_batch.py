"""The end and the verdict of runs, tested on very small networks."""

import math
import re
from typing import Any

import numpy as np
import pytest
from accord.agents import Rule
from accord.agents.conducts import View, conducts
from accord.core.errors import InputError
from accord.models import Averaging
from accord.models.opinions.batch import Batch
from accord.models.seeds import Seed
from accord.models.verdict import Status

from ...stepping import run_by_steps

HELD, VIOLATED, INCONCLUSIVE = Status.HELD, Status.VIOLATED, Status.INCONCLUSIVE


def verdicts(**parameters: Any) -> tuple[Status, ...]:
    model = Averaging(**{"rng": 1, **parameters}).run()
    return tuple(judgement.status for judgement in model.verdict.values())


def test_honest_averaging_holds_everything() -> None:
    assert verdicts(network="petersen") == (HELD, HELD, HELD, HELD)


def test_it_ends_when_all_agree_and_nobody_moves_any_more() -> None:
    # on four parties W = J averages in one step, and the next shows that all are at rest
    model = Averaging(network="complete(n=4)", weights="metropolis", rng=1).run()
    assert model.clock == 2


def test_a_limit_that_cuts_a_run_off_convicts_nobody() -> None:
    assert verdicts(network="ring(n=30)", max_steps=20) == (INCONCLUSIVE, HELD, HELD, INCONCLUSIVE)


def path_steps(n: int, model: Averaging) -> float:
    """Return the number of steps until a path of n parties agrees, from the closed form of its spectral rate."""
    rate = 1 - (2 - 2 * math.cos(math.pi / n)) / 3
    return model.clock + math.log(1e-6 / np.ptp(model.opinions)) / math.log(rate)


@pytest.mark.heavy
def test_by_default_a_run_continues_if_theory_expects_agreement() -> None:
    short = Averaging(network="path(n=20)", max_steps=1000, rng=1).run()
    assert short.verdict.agreement == INCONCLUSIVE
    model = Averaging(network="path(n=20)", rng=1).run()
    assert model.verdict.agreement == HELD
    assert model.clock == pytest.approx(path_steps(20, short), abs=2)


def test_a_run_is_solved_if_theory_expects_too_many_steps() -> None:
    model = Averaging(network="path(n=300)", rng=1).run()
    assert (model.clock, model.verdict.average) == (1000, HELD)
    assert model.outcome()["value"] == pytest.approx(model.outcome()["initial_mean"], abs=1e-12)


def test_an_unfinished_run_names_the_expected_number_of_steps() -> None:
    model = Averaging(network="path(n=300)", max_steps=1000, rng=1).run()
    assert 300_000 < path_steps(300, model) < 400_000
    reason = model.verdict["termination"].reason
    number = int(re.findall(r"agreement after about ([\d,]+) steps", reason)[0].replace(",", ""))
    assert path_steps(300, model) <= number <= 1.1 * path_steps(300, model)


@pytest.mark.parametrize(
    "settings",
    [{"traitors": 1, "conduct": "random"}, {"weights": "max-degree(plus_one=False)", "network": "ring(n=4)"}],
)
def test_by_default_a_run_that_never_ends_has_1000_steps(settings: dict[str, Any]) -> None:
    model = Averaging(**{"network": "petersen", "rng": 1, **settings}).run()
    assert (model.clock, model.verdict.termination) == (1000, INCONCLUSIVE)
    assert "theory" not in model.verdict["termination"].reason


@pytest.mark.heavy
def test_runs_in_a_batch_have_their_own_default_limits() -> None:
    scenario = Averaging.Scenario(network="watts-strogatz(n=28, k=2, p=0.05)")
    seeds = [Seed(1, replicate) for replicate in range(2)]
    together = Averaging.run_many(scenario, seeds)
    assert together == [run_by_steps(Averaging(scenario, rng=seed)).recorded() for seed in seeds]
    fewer, more = sorted(record.run["steps"] for record in together)
    assert 1000 < fewer < more


def test_two_camps_that_answer_each_other_never_rest() -> None:
    # complete bipartite with 1/dmax: W has the eigenvalue -1 and opinions flip forever
    status = verdicts(
        network="complete-bipartite(3, 3)",
        weights="max-degree(plus_one=False)",
        initial="given(values=[0, 0, 0, 1, 1, 1])",
        max_steps=60,
    )
    assert status == (INCONCLUSIVE, HELD, HELD, INCONCLUSIVE)


def test_an_unstable_step_diverges_and_is_told_apart() -> None:
    model = Averaging(network="petersen", weights="constant(alpha=0.5, allow_unstable=True)", rng=1).run()
    assert model.verdict["termination"].reason == "opinions diverged"
    assert (model.verdict.agreement, model.verdict.validity) == (VIOLATED, VIOLATED)
    assert model.clock < 100


def test_rounding_errors_of_large_opinions_do_not_violate_the_average() -> None:
    unstable = "constant(alpha=0.41, allow_unstable=True)"
    model = Averaging(network="petersen", weights=unstable, max_steps=900, rng=1).run()
    assert np.abs(model.opinions).max() > 1e6  # opinions grow, and so do their rounding errors
    assert model.verdict["average"].status == HELD


def test_one_stubborn_traitor_captures_averaging() -> None:
    model = Averaging(
        network="petersen", traitors=1, conduct="stubborn(value=2)", tolerance=1e-9, max_steps=5000, rng=1
    ).run()
    assert tuple(j.status for j in model.verdict.values()) == (HELD, VIOLATED, VIOLATED, HELD)
    assert model.recorded().run["value"] == pytest.approx(2, abs=1e-7)
    assert model.verdict["validity"].witnesses[0] not in model.traitors


def test_two_stubborn_traitors_hold_the_others_apart() -> None:
    model = Averaging(
        network="ring(n=6)", traitors=2, placement="given(nodes=[0, 3])", max_steps=5000, rng=1
    ).run()
    agreement = model.verdict["agreement"]
    assert agreement.status == VIOLATED
    assert model.verdict.termination == HELD
    one, two = agreement.witnesses
    honest = np.delete(model.opinions, model.traitors)
    assert model.opinions[two] - model.opinions[one] == np.ptp(honest)
    # on a path between two fixed ends averaging settles on a straight line
    low, high = model.opinions[one], model.opinions[two]
    assert high - low == pytest.approx(
        abs(np.subtract(*model._batch._settings[0].opinions[[0, 3]])) / 3, abs=1e-6
    )


def test_untested_properties_are_vacuous() -> None:
    model = Averaging(network="petersen", initial="ramp(low=1, high=1)", rng=1).run()
    assert all(judgement.vacuous for judgement in model.verdict.values())
    honest_liar = Averaging(
        network="petersen", traitors=1, conduct="drift(rate=0)", initial="ramp(1, 1)", rng=1
    ).run()
    assert honest_liar.verdict["validity"].vacuous


def test_noise_keeps_averaging_from_rest_and_no_rest_is_owed() -> None:
    model = Averaging(network="petersen", traitors=1, conduct="random", max_steps=300, rng=1).run()
    assert model.verdict.agreement == model.verdict.termination == INCONCLUSIVE
    assert model.verdict["agreement"].reason.startswith("not finished at the limit of 300 steps")


def test_rules_that_conserve_no_average_are_not_judged_by_it() -> None:
    assert verdicts(network="complete(n=5)", rule="median")[2] == INCONCLUSIVE


def test_messages_are_counted_silence_is_not() -> None:
    loud = Averaging(network="ring(n=5)", max_steps=7, rng=1).run().recorded().run
    assert (loud["messages"], loud["bytes"]) == (7 * 10, 7 * 80)
    quiet = (
        Averaging(network="ring(n=5)", traitors=1, conduct="silent", max_steps=7, rng=1).run().recorded().run
    )
    assert quiet["messages"] == 7 * (10 - 2)


def test_steps_and_parties_are_recorded_when_asked_for() -> None:
    model = Averaging(
        network="florentine-families", traitors=1, record=["trajectories"], max_steps=9, rng=1
    ).run()
    record = model.recorded()
    assert not record.steps
    parties = record.parties
    assert set(parties) == {"step", "party", "label", "role", "opinion"}
    assert len(parties["step"]) == 15 * (model.clock + 1)
    assert "Medici" in parties["label"]
    assert (parties["role"] == "traitor").sum() == model.clock + 1
    ends = (
        Averaging(network="florentine-families", traitors=1, record=["parties"], max_steps=9, rng=1)
        .run()
        .recorded()
    )
    assert sorted(set(ends.parties["step"])) == [0, 9]
    assert np.array_equal(ends.parties["opinion"][15:], parties["opinion"][-15:])


@pytest.mark.heavy
def test_parties_that_follow_a_traitor_are_not_at_rest() -> None:
    # the honest agree long before they are dragged out of their hull
    model = Averaging(
        network="complete(n=200)",
        traitors=1,
        conduct="stubborn(value=2)",
        tolerance=0.01,
        max_steps=5000,
        rng=1,
    ).run()
    assert model.verdict.validity == VIOLATED
    assert model.recorded().run["value"] == pytest.approx(2, abs=0.01)


def test_parties_are_not_at_rest_while_lies_change() -> None:
    model = Averaging(
        network="circulant(n=12, offsets=[1, 2])",
        rule="median",
        traitors=1,
        conduct="random",
        max_steps=200,
        rng=0,
    ).run()
    assert model.verdict.termination == INCONCLUSIVE
    assert model.clock == 200


@pytest.mark.heavy
def test_slow_is_not_at_rest() -> None:
    model = Averaging(network="ring(n=60)", tolerance=1e-4, max_steps=20_000, rng=1).run()
    assert model.verdict.agreement == HELD
    assert model.clock > 1000


def test_a_tolerance_excuses_nobody_from_the_hull() -> None:
    parameters = {
        "network": "complete(n=5)",
        "initial": "ramp",
        "traitors": 1,
        "placement": "given(nodes=[2])",
    }
    outside = Averaging(
        **parameters, conduct="stubborn(value=1.001)", tolerance=0.1, max_steps=400, rng=1
    ).run()
    assert outside.verdict.validity == VIOLATED
    inside = Averaging(**parameters, conduct="stubborn(value=1)", tolerance=0.1, max_steps=400, rng=1).run()
    assert inside.verdict.validity == HELD


def test_a_mean_that_slips_by_a_millionth_is_not_conserved() -> None:
    # the honest mean of the ramp is 1/2, and so is what the honest middle says
    parameters = {
        "network": "complete(n=5)",
        "initial": "ramp",
        "traitors": 1,
        "placement": "given(nodes=[2])",
    }
    assert Averaging(**parameters, conduct="stubborn", rng=1).run().verdict.average == HELD
    slipping = Averaging(**parameters, conduct="stubborn(value=0.500001)", rng=1).run()
    assert slipping.verdict.average == VIOLATED


def test_a_great_lie_is_no_divergence() -> None:
    model = Averaging(
        network="petersen",
        initial="ramp(1, 1)",
        traitors=1,
        conduct="stubborn(value=1e7)",
        max_steps=5000,
        rng=1,
    ).run()
    assert (model.verdict.agreement, model.verdict.termination) == (HELD, HELD)
    assert model.recorded().run["value"] == pytest.approx(1e7)


def test_silence_between_traitors_is_no_message() -> None:
    model = Averaging(
        network="ring(n=5)", traitors=2, placement="given(nodes=[0, 1])", conduct="silent", max_steps=3, rng=1
    ).run()
    assert model.recorded().run["messages"] == 3 * 6


@pytest.mark.heavy_except("{'rule': 'median', 'traitors': 3, 'conduct': 'colluding', 'max_steps': 150}")
@pytest.mark.parametrize(
    "settings",
    [
        {"rule": "median", "traitors": 4, "conduct": "stubborn(value=2)"},  # some runs end in a cycle
        {"rule": "w-msr", "traitors": 2, "conduct": "stubborn(value=2)"},
        {"rule": "linear", "traitors": 3, "conduct": "silent"},
        {"rule": "w-msr", "traitors": 2, "conduct": "equivocating(reach=0.3)", "max_steps": 150},
        {"rule": "median", "traitors": 3, "conduct": "colluding", "max_steps": 150},
        {"rule": "hegselmann-krause", "traitors": 2, "conduct": "drift", "max_steps": 150},
        {"rule": "w-msr", "traitors": 2, "conduct": "random(reach=0.3)", "max_steps": 150},
        {"rule": "linear", "traitors": 2, "conduct": "plausible", "max_steps": 150},
        {"rule": "linear", "traitors": 2, "conduct": "crash(at=9)", "max_steps": 150},
        {"rule": "linear", "weights": "constant(alpha=0.12, allow_unstable=True)"},  # diverges
        {"rule": "trimmed-mean(f=1)", "network": "watts-strogatz(n=20, k=6, p=0.3)", "max_steps": None},
    ],
    ids=str,
)
def test_the_number_of_steps_at_once_changes_nothing(
    settings: dict[str, Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    scenario = Averaging.Scenario(**{"network": "karate", "max_steps": 1500, **settings})
    seeds, record = [Seed(1, replicate) for replicate in range(4)], ("steps", "trajectories")
    many = Averaging.run_many(scenario, seeds, record)
    monkeypatch.setattr("accord.models.opinions.batch.Batch.choose_stride", lambda _: 1)
    assert many == Averaging.run_many(scenario, seeds, record)


@pytest.mark.parametrize("conduct", ["extreme", "silent", "equivocating", "crash(at=20)", "drift"])
@pytest.mark.parametrize("rule", ["linear", "w-msr(f=1)"])
def test_a_single_run_ends_as_if_it_made_each_step(rule: str, conduct: str) -> None:
    settings = {"network": "petersen", "traitors": 1, "max_steps": 150, "rng": 1}
    whole, stepped = (Averaging(rule=rule, conduct=conduct, **settings) for _ in range(2))
    whole.run()
    run_by_steps(stepped)
    assert whole.recorded() == stepped.recorded()
    assert (whole.steps, whole.disagreement) == (stepped.steps, stepped.disagreement)
    np.testing.assert_array_equal(
        [whole.opinions, whole.mean_quotes], [stepped.opinions, stepped.mean_quotes]
    )


def test_an_interrupted_run_can_be_continued_by_steps(monkeypatch: pytest.MonkeyPatch) -> None:
    interrupted, stepped = (Averaging(traitors=1, max_steps=100, rng=1) for _ in range(2))
    advance = Batch.advance

    def advance_until_interrupt(batch: Batch, steps: int) -> None:
        if batch.clock > 20:
            raise KeyboardInterrupt
        advance(batch, steps)

    with monkeypatch.context() as patch:
        patch.setattr(Batch, "advance", advance_until_interrupt)
        with pytest.raises(KeyboardInterrupt):
            interrupted.run()

    assert interrupted.steps == interrupted.clock == interrupted.step_columns()["step"][-1] > 20
    assert run_by_steps(interrupted).recorded() == run_by_steps(stepped).recorded()


class Exploding(Rule):
    """Let an opinion grow slowly up to 500, and then so fast that it overflows in four steps."""

    takes_arrays = True
    settles = True

    def __call__(self, own: Any, heard: Any, weights: Any) -> Any:
        return own * np.where(own < 500, 1.1, 1e99) + (own - own)  # infinity becomes NaN


def test_opinions_that_overflow_after_the_end_of_a_run_cost_no_messages() -> None:
    """Colluding traitors then quote NaN, which means silence, but these steps of the leap do not count."""
    scenario = Averaging.Scenario(
        network="ring(n=5)", initial=[1, 2, 3, 4, 5], rule=Exploding(), conduct={"0": "colluding"}
    )
    record, _ = Averaging.run_many(scenario, [Seed(1, 0), Seed(1, 1)], ())
    # 5 * 1.1**49 is the first opinion above 500, and the ring has ten arcs
    assert (record.run["steps"], record.run["messages"]) == (50, 500)


@pytest.mark.parametrize("name", ["stubborn", "equivocating", "colluding", "drift"])
def test_a_subclass_of_a_conduct_is_asked_in_each_step_and_never_after_the_end(name: str) -> None:
    asked = []

    class Watched(conducts[name]):  # type: ignore[misc, valid-type]
        def quote(self, view: View) -> Any:
            asked.append(view.step)
            return view.own

    scenario = Averaging.Scenario(network="ring(n=7)", traitors=1, conduct=Watched())
    records = Averaging.run_many(scenario, [Seed(1, 0), Seed(1, 1)], ())
    last_steps = [record.run["steps"] + scenario.patience - 1 for record in records]
    assert asked == [step for last_step in last_steps for step in range(1, last_step + 1)]


def test_stated_opinions_show_each_step_of_a_drift() -> None:
    model = Averaging(network="ring(n=3)", initial=[5, 1, 2], conduct={"0": "drift(rate=2)"}, rng=1)
    assert model.stated_opinions(20)[1:, 0].tolist() == list(range(7, 47, 2))


def test_parties_can_differ_by_exactly_the_tolerance() -> None:
    opinions = [0.69, 0.7, 0.7]
    assert 0.7 - 0.69 > 0.01
    model = Averaging(network="complete(n=3)", rule="max", initial=opinions, tolerance=0.01, rng=1)
    assert model.verdict.agreement == "held"


class Shrinking(Rule):
    """Halve the opinion, but return a wrong value below 0.1."""

    wrong: float = 0.0

    def __call__(self, own: Any, heard: Any, weights: Any) -> Any:
        return np.where(np.abs(own) < 0.1, {0: np.nan, 1: np.inf}[self.wrong], own / 2)


@pytest.mark.parametrize("wrong", [0, 1])
def test_a_rule_that_returns_no_number_is_blamed_itself(wrong: int) -> None:
    model = Averaging(network="path(n=3)", rule=Shrinking(wrong=wrong), initial=[1, 3, 0.6], rng=1)
    with pytest.raises(
        InputError, match=r"rule returned (nan|inf) for node 2 at step 4, although all opinions were"
    ):
        model.run()


def test_the_mean_is_compared_at_the_step_that_the_verdict_names() -> None:
    model = Averaging(network="petersen", traitors=1, rng=1).run()
    average, means = model.verdict["average"], model.step_columns()["mean"]
    assert average.status is VIOLATED
    assert average.reason == f"the mean moved by {abs(means[average.step] - means[0]):.3g}"
    assert abs(means[-1] - means[0]) > 2 * abs(means[average.step] - means[0])
