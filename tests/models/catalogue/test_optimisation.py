"""Distributed optimisation: known limits and stable step sizes, and the effect of one traitor."""

import numpy as np
import pytest
from accord.analysis.theory.optimisation import gradient_descent_limit
from accord.core.errors import InputError
from accord.models import Optimisation

# party i has the loss (x - i)² / 2 on Petersen's graph, with W = I - L / 4, whose smallest eigenvalue is -1/4
KNOWN = {"data": f"given(targets={[*range(10)]})", "weights": "constant(alpha=0.25)", "network": "petersen"}
EXACT = ["extra", "gradient-tracking", "admm"]


@pytest.mark.parametrize(("step", "error"), [(0.1, 0.719136), (0.01, 0.084345)])
def test_gradient_descent_converges_to_the_known_point(step: float, error: float) -> None:
    model = Optimisation(**KNOWN, algorithm=f"gradient-descent(step={step})", rng=1).run()
    limit = gradient_descent_limit(model.matrix.toarray(), range(10), step)
    assert model.opinions == pytest.approx(limit, abs=1e-7)
    assert model.outcome()["distance"] == pytest.approx(error, abs=1e-6)
    assert model.verdict.violated == ("agreement", "optimality")


@pytest.mark.parametrize("algorithm", EXACT)
@pytest.mark.parametrize("loss", ["quadratic", "logistic", "huber"])
def test_other_algorithms_find_the_optimum(algorithm: str, loss: str) -> None:
    data = "random(features=1, rows=5)"
    model = Optimisation(data=data, loss=loss, ridge=0.1, algorithm=algorithm, rng=1).run()
    assert not model.verdict.violated
    assert model.outcome()["distance"] < 1e-6


def test_a_falling_step_size_reduces_the_error_of_gradient_descent() -> None:
    errors = [
        Optimisation(**KNOWN, algorithm=f"gradient-descent(step=0.3, decay={decay})", max_steps=500, rng=1)
        .run()
        .outcome()["distance"]
        for decay in (0, 0.8)
    ]
    assert errors[1] < errors[0] / 10


@pytest.mark.parametrize(
    ("algorithm", "stable", "unstable", "limit"),
    [
        ("gradient-descent", 0.749, 0.751, "0.75"),
        ("extra", 1.062, 1.063, "1.0625"),
        ("gradient-tracking", 0.281, 0.2815, "0.28125"),
    ],
)
def test_stable_step_sizes_are_known(algorithm: str, stable: float, unstable: float, limit: str) -> None:
    def growth(step: float) -> float:
        """Return how much the changes of the estimates grow from step 600 to step 900."""
        model = Optimisation(**KNOWN, algorithm=f"{algorithm}(step={step})", allow_unstable=True, rng=1)
        changes = []
        for _ in range(900):
            before = model.estimates
            model.step()
            changes.append(np.abs(model.estimates - before).max())
        return float(changes[-1] / changes[600])

    assert Optimisation(**KNOWN, algorithm=f"{algorithm}(step={stable})").step_size == stable
    with pytest.raises(InputError, match=f"use a step below {limit}, or allow_unstable=true"):
        Optimisation(**KNOWN, algorithm=f"{algorithm}(step={unstable})")
    assert growth(stable) < 0.95
    assert growth(unstable) > 1.05


def test_divergence_ends_the_run() -> None:
    model = Optimisation(**KNOWN, algorithm="extra(step=3)", allow_unstable=True, rng=1).run()
    assert model.clock < 200
    assert model.verdict["termination"].reason == "the estimates diverged"


def test_the_sum_of_tracked_gradients_is_the_sum_of_gradients() -> None:
    model = Optimisation(**KNOWN, algorithm="gradient-tracking", rng=1)
    for _ in range(5):
        model.step()
        _, tracked, _ = model._state
        assert tracked.sum() == pytest.approx(model.losses.gradient(model.estimates).sum())


@pytest.mark.parametrize("algorithm", EXACT)
def test_one_stubborn_traitor_controls_exact_algorithms(algorithm: str) -> None:
    attack = {
        "algorithm": algorithm,
        "network": "complete(n=6)",
        "traitors": 1,
        "conduct": "stubborn(value=5)",
    }
    plain = Optimisation(**attack, rng=2).run()
    assert plain.verdict.agreement == "held"
    assert plain.verdict.validity == "violated"
    if algorithm != "gradient-tracking":  # in which the traitor also sends false gradients
        honest = np.delete(plain.opinions, plain.traitors)
        assert honest == pytest.approx(5, abs=1e-6)
    trimmed = Optimisation(**attack, rule="w-msr", rng=2).run()
    assert trimmed.verdict.agreement == trimmed.verdict.validity == "held"
    assert trimmed.outcome()["distance"] < 1


def test_gradient_descent_limits_the_harm_of_a_traitor() -> None:
    attack = {"network": "complete(n=6)", "traitors": 1, "conduct": "stubborn(value=5)"}
    mild, total = (
        Optimisation(algorithm=algorithm, **attack, rng=2).run().outcome()["excess_loss"]
        for algorithm in ("gradient-descent", "extra")
    )
    assert mild < total / 5


def test_silent_traitors_only_withhold_their_data() -> None:
    model = Optimisation(network="complete(n=6)", traitors=1, conduct="silent", rng=2).run()
    assert not model.verdict.violated


@pytest.mark.parametrize(
    ("parameters", "message"),
    [
        ({"weights": "uniform", "network": "star(n=5)"}, "not symmetric on .*; use weights=metropolis"),
        (
            {
                "weights": "metropolis(plus_one=false)",
                "network": "ring(n=6)",
                "algorithm": "gradient-descent",
            },
            "no step size is stable",
        ),
        ({"network": "ring(n=6)", "traitors": 5}, "use traitors <= 4"),
        (
            {"network": {"name": "given", "network": np.eye(4)[[1, 0, 3, 2]], "connected": "any"}},
            "2 components",
        ),
        ({"conduct": "breach", "traitors": 1}, "quotes no opinions; use one of"),
        ({"data": "given(targets=[1, 2])", "loss": "logistic", "network": "complete(n=2)"}, "no minimum"),
    ],
)
def test_wrong_settings_are_refused(parameters: dict[str, object], message: str) -> None:
    with pytest.raises(InputError, match=message):
        Optimisation(**parameters, rng=1)


def test_larger_networks_have_the_same_smallest_eigenvalue_by_both_methods(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    from accord.models.catalogue import optimisation

    matrix = Optimisation(network="karate").matrix
    dense = optimisation.smallest_eigenvalue(matrix)
    monkeypatch.setattr(optimisation, "_DENSE", 10)
    assert optimisation.smallest_eigenvalue(matrix) == pytest.approx(dense, abs=1e-9)


@pytest.mark.parametrize(
    "rule", ["friedkin-johnsen", "galam", "momentum", "push-sum", "q-voter", "sznajd", "voter"]
)
def test_rules_that_need_more_than_the_estimates_are_refused(rule: str) -> None:
    assert rule not in Optimisation.Scenario.choices("rule")
    with pytest.raises(InputError, match=f"rule={rule} needs .*; use one of geometric-median, "):
        Optimisation(rule=rule)


def test_the_geometric_median_combines_the_vectors_of_neighbours() -> None:
    model = Optimisation(network="complete(n=4)", data="random(features=1)", rule="geometric-median", rng=1)
    corners = np.array([[0.9, 0.3], [0.2, 0.7], [0.9, 0.1], [0.8, 0.4]])
    crossing = [139 / 170, 59 / 170]  # of the diagonals
    assert model._exchange.mean(corners) == pytest.approx(np.tile(crossing, (4, 1)))


def write_houses(path, smallest, largest):
    sizes = np.linspace(smallest, largest, 30)
    path.write_text("size,target\n" + "".join(f"{size},{4 + size / 2000}\n" for size in sizes))
    return {"name": "file", "path": str(path)}


@pytest.mark.parametrize(("smallest", "largest"), [(800, 3000), (1000, 1200)])
def test_a_large_feature_does_not_hide_a_wrong_intercept(smallest, largest, tmp_path):
    data = write_houses(tmp_path / "houses.csv", smallest, largest)
    model = Optimisation(data=data, tolerance=0.01, max_steps=300, rng=1).run()
    assert abs(model.opinions.mean() - 4) > 1
    assert model.verdict.validity == "inconclusive"
    assert Optimisation(data=data | {"standardise": True}, rng=1).run().verdict.validity == "held"


def test_the_refusal_of_years_names_the_cure(tmp_path):
    data = write_houses(tmp_path / "houses.csv", 1990, 2020)
    with pytest.raises(InputError, match="standardise=true"):
        Optimisation(data=data, rng=1)
    assert Optimisation(data=data | {"standardise": True}, rng=1).run().verdict.optimality == "held"
