"""Reservation values that replace those of a file."""

from pathlib import Path
from typing import Any

import pytest
from accord import sweep
from accord.core.errors import InputError
from accord.models.bargaining.domains import domains
from accord.models.bargaining.domains.file import File

pytestmark = pytest.mark.quick

FLAT = str(Path(__file__).parents[1] / "bargains" / "flat.toml")


@pytest.mark.parametrize(
    ("parameters", "values"),
    [
        ({"reservation": 0.5}, [0.5, 0.5]),
        ({"reservation": [0.1, 0.4]}, [0.1, 0.4]),
        ({"reservation": 0, "reservation_of": "landlord"}, [0.3, 0]),
        ({"reservation_of": "landlord"}, [0.3, 0.2]),
    ],
)
def test_only_the_reservation_values_change(parameters: dict[str, Any], values: list[float]) -> None:
    domain = File(FLAT, **parameters)
    bargain, stated = domain.build(), File(FLAT).build()
    assert bargain.disagreement.tolist() == values
    assert stated.disagreement.tolist() == [0.3, 0.2]
    assert bargain.utilities == pytest.approx(stated.utilities, abs=1e-15)
    assert [(each.name, each.discount) for each in bargain.profiles] == [("tenant", 0.99), ("landlord", 1)]
    assert domains.choose(str(domain)) == domain


def test_a_factor_gives_the_results_of_changed_files(tmp_path: Path) -> None:
    values, files = [0.0, 0.6], [tmp_path / "low.toml", tmp_path / "high.toml"]
    for value, file in zip(values, files, strict=True):
        file.write_text(Path(FLAT).read_text().replace("reservation = 0.3", f"reservation = {value}"))
    factors = {"domain": FLAT, "domain.reservation_of": "tenant", "domain.reservation": values}
    runs, edited = (
        sweep("negotiation", each, seed=1, workers=1).runs for each in (factors, {"domain": files})
    )
    assert runs["domain.reservation"].tolist() == values
    assert runs["deal"].nunique() == 2
    assert runs[["deal", "utility", "honest_gain"]].equals(edited[["deal", "utility", "honest_gain"]])


def test_folders_of_earlier_versions_have_the_same_parameters() -> None:
    assert set(File(FLAT).canonical()) == {"name", "path", "profiles", "levels", "rounds", "sha256"}
    assert File(FLAT, reservation=0).canonical()["reservation"] == 0


@pytest.mark.parametrize(
    ("parameters", "told"),
    [
        ({"reservation_of": "tennant"}, "unknown party in reservation_of 'tennant'; did you mean 'tenant'"),
        ({"reservation_of": 1}, "unknown party in reservation_of '1'"),
        ({"reservation": [1, 2, 3]}, "reservation has 3 entries for 2 parties"),
        ({"reservation": [1, 2], "reservation_of": "tenant"}, "names one party; give one number"),
        ({"reservation": {"tenant": 1}}, "write reservation_of=NAME and reservation=NUMBER"),
        ({"reservation": "{tenant: 1}"}, "write reservation_of=NAME and reservation=NUMBER"),
    ],
)
def test_invalid_input_is_refused(parameters: dict[str, Any], told: str) -> None:
    with pytest.raises(InputError, match=told):
        File(FLAT, **parameters)
