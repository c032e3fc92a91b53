"""The attributes of errors, which code reads in place of their messages."""

import pickle
from collections.abc import Callable
from typing import Any

import pandas as pd
import pytest
from accord.core.errors import ErrorKind, InputError, MissingPackageError, UnknownNameError
from accord.experiments.executors.cluster import ClusterError
from accord.experiments.folders.refusal import CannotContinueError
from accord.experiments.plans.planning import build_plan
from accord.models import Averaging, Generals, Negotiation
from accord.models.networks.topologies.ring import Ring


def catch_error(action: Callable[..., object], *values: Any, **settings: Any) -> InputError:
    with pytest.raises(InputError) as caught:
        action(*values, **settings)
    return caught.value


@pytest.mark.parametrize(
    "settings",
    [{"network": "ring(n=2)"}, {"network": "ring", "network.n": 2}, {"network": Ring(), "network.n": 2}],
)
def test_an_error_of_a_part_names_the_setting_in_the_scenario(settings: dict[str, Any]) -> None:
    error = catch_error(Averaging.Scenario, **settings)
    assert (error.setting, error.values) == ("network.n", {"value": "2"})
    assert (error.sentence, error.owners[-1]) == ("n=2 must be at least 3", "ring")


def test_the_changes_of_a_part_get_the_name_of_its_field() -> None:
    error = catch_error(Negotiation.Scenario, rivals="time-dependent(form=exponential, k=0)")
    assert (error.fix, error.changes) == ("use k > 0, such as k=0.01", (("rivals.k", "0.01"),))


def test_a_broken_bound_advises_more_parties_or_the_permission() -> None:
    error = catch_error(Generals.Scenario, network="complete(n=5)", traitors=2, allow_below_bound=False)
    assert (error.setting, error.changes) == ("traitors", (("network.n", "7"), ("allow_below_bound", "True")))


def test_each_of_several_errors_keeps_its_attributes() -> None:
    first, second = catch_error(Averaging.Scenario, network="rnig", rule="median(q=1)").list_errors()
    assert (first.kind, first.setting) == (ErrorKind.UNKNOWN_NAME, "network")
    assert first.values["suggestions"] == ("ring",)
    assert (second.kind, second.setting, second.values["owner"]) == ("unknown-parameter", "rule.q", "median")


def test_an_error_of_a_sweep_keeps_its_attributes_beside_the_point() -> None:
    error = catch_error(build_plan, "averaging", {"network": "ring(n=5)", "traitors": [1, 9]}, 1, 0, ())
    assert (error.setting, error.point) == ("traitors", "network=ring(n=5), traitors=9")
    assert str(error).endswith(f"{error.fix} (at the point {error.point}); {error.point_fix}")


def test_an_owner_is_written_once() -> None:
    frame = pd.DataFrame({"source": [0, 1], "target": [1, 2]})
    error = catch_error(
        Averaging.Scenario, network={"name": "given", "network": frame, "where": "source > 5"}
    )
    assert str(error).count("given: ") == 1


def test_a_further_fix_ends_the_message_and_leaves_the_original_alone() -> None:
    error = InputError("a", "b", owners=["ring"], others=[InputError("c")])
    assert str(error.add_fix("d").add_owners("network", "ring")) == "network: ring: a; b; c; d"
    assert str(error) == "ring: a; b; c"


@pytest.mark.parametrize(
    "error",
    [
        InputError("a", "b", setting="n", changes=[("n", 4)], owners=["ring"], others=[InputError("c")], point="n=2"),
        UnknownNameError.of_parameter("ring", "m", ["n"]),
        MissingPackageError("sweeps on a cluster need Dask", "cluster"),
        CannotContinueError("the seed has changed", "restore it"),
        ClusterError("no scheduler answers"),
    ],
    ids=lambda error: type(error).__name__,
)  # fmt: skip
def test_a_worker_can_return_an_error_with_its_attributes(error: InputError) -> None:
    returned = pickle.loads(pickle.dumps(error))
    assert vars(returned.but(others=())) == vars(error.but(others=()))
    assert str(returned) == str(error)
    assert str(returned.add_fix("z")) == str(error.add_fix("z")) == f"{error}; z"
