"""Files of GeniusWeb: utilities worked out by hand, and what is refused."""

import json
from copy import deepcopy
from pathlib import Path
from typing import Any

import pytest
from accord.core.errors import InputError
from accord.models.bargaining.domains.file import File

pytestmark = pytest.mark.quick

DOMAIN = {
    "name": "flat",
    "issuesValues": {"pets": {"values": ["yes", "no"]}, "rent": {"range": ["800", "1000", "75"]}},
}
TENANT: dict[str, Any] = {
    "LinearAdditiveUtilitySpace": {
        "name": "tenant",
        "domain": DOMAIN,
        "issueWeights": {"pets": 0.25, "rent": 0.75},
        "issueUtilities": {
            "pets": {"DiscreteValueSetUtilities": {"valueUtilities": {"yes": 0.8, "no": 0}}},
            "rent": {
                "numberutils": {"lowValue": "800", "lowUtility": 1, "highValue": "1000", "highUtility": 0}
            },
        },
        "reservationBid": {"issuevalues": {"pets": "yes", "rent": 950}},
    }
}


def bargain(folder: Path, domain: Any, *profiles: Any) -> Any:
    for name, content in {"domain": domain, **dict(enumerate(profiles))}.items():
        (folder / f"{name}.json").write_text(json.dumps(content), encoding="utf-16")
    files = [str(folder / f"{number}.json") for number in range(len(profiles))]
    return File(str(folder / "domain.json"), files).build()


def test_known_utilities(tmp_path: Path) -> None:
    landlord = deepcopy(TENANT)
    landlord["LinearAdditiveUtilitySpace"] |= {
        "issueWeights": {"pets": 1, "rent": 0},
        "reservationBid": {"issuevalues": {}},
    }
    for domain in (DOMAIN, TENANT):  # a profile has a copy of its domain
        made = bargain(tmp_path, domain, TENANT, landlord)
        assert made.space.shape == (2, 3)  # the range has the numbers 800, 875 and 950
        assert made.space.outcome(2) == {"pets": "yes", "rent": 950}
        tenant, other = made.profiles
        # 0.25 * 0.8 + 0.75 * (1, 0.625, 0.25), and the second term alone
        assert tenant.utilities == pytest.approx([0.95, 0.66875, 0.3875, 0.75, 0.46875, 0.1875])
        assert tenant.reservation == pytest.approx(0.3875)
        assert other.utilities == pytest.approx([0.8] * 3 + [0] * 3)
        assert (other.reservation, other.discount, made.names) == (0, 1, ("0", "1"))


def changed(path: str, value: Any) -> Any:
    """Return the profile of the tenant with one change."""
    profile = deepcopy(TENANT)
    *folders, last = path.split(".")
    place = profile["LinearAdditiveUtilitySpace"]
    for each in folders:
        place = place[each]
    place[last] = value
    return profile


@pytest.mark.parametrize(
    ("domain", "profile", "complaint"),
    [
        ([], TENANT, r"domain.json: this is not a GeniusWeb file, which has one JSON object"),
        ({}, TENANT, r"domain.json: issuesValues is missing, or is not a JSON object"),
        ({"issuesValues": {"a": {"range": [2, 1, 1]}}}, TENANT, "the issue 'a' needs a list of values, or"),
        ({"issuesValues": {"a": {"range": [1, 2, 0]}}}, TENANT, "the issue 'a' needs"),
        ({"issuesValues": {"a": {"range": [1, 2, -0.5]}}}, TENANT, "the issue 'a' needs"),
        ({"issuesValues": {"a": {"range": [2, 3, 1.5]}}}, TENANT, "the issue 'a' needs"),
        ({"issuesValues": {"a": {"values": ["b", "b"]}}}, TENANT, r"domain.json: .*'b' twice"),
        (
            DOMAIN,
            {"SumOfGroupsUtilitySpace": {}},
            r"0.json: profiles of the kind 'SumOfGroupsUtilitySpace' are",
        ),
        (DOMAIN, changed("domain", {"issuesValues": {}}), "0.json: the profile has other issues or values"),
        (DOMAIN, changed("issueWeights", {"pets": 1}), "0.json: rent=None is not a finite number"),
        (
            DOMAIN,
            changed("issueUtilities.pets", {"x": {"valueUtilities": {"yes": 1}}}),
            "no=None is not a finite",
        ),
        (DOMAIN, changed("issueUtilities.rent", {"x": 3}), "rent: lowValue=None is not a finite number"),
        (DOMAIN, changed("reservationBid.issuevalues.pets", "dog"), "unknown value of issue 'pets': 'dog'"),
    ],
)
def test_invalid_bargains_are_refused(tmp_path: Path, domain: Any, profile: Any, complaint: str) -> None:
    with pytest.raises(InputError, match=complaint):
        bargain(tmp_path, domain, profile, TENANT)


def test_profiles_are_needed(tmp_path: Path) -> None:
    with pytest.raises(InputError, match=r"give profiles=\[...\], or write all parties in a .toml file"):
        bargain(tmp_path, DOMAIN)


@pytest.mark.parametrize(
    ("numbers", "ends", "utilities"),
    [
        ([1.5, 2, 0.5], [1, 3], [0.35, 0.5]),  # 0.2 + 0.6 (x - 1) / 2
        ([1, 2.1, 0.5], [1, 1.5], [0.2, 0.8, 1.4]),
        ([1, 2, 1], [1, 1], [0.2, 0.8]),  # equal ends count as one apart
    ],
)
def test_utilities_of_a_range(tmp_path: Path, numbers: Any, ends: Any, utilities: list[float]) -> None:
    domain = {"issuesValues": {"x": {"range": numbers}}}
    line = {"lowValue": ends[0], "highValue": ends[1], "lowUtility": 0.2, "highUtility": 0.8}
    parts = {"domain": domain, "issueWeights": {"x": 1}, "issueUtilities": {"x": {"numberutils": line}}}
    party = bargain(tmp_path, domain, *[{"LinearAdditiveUtilitySpace": parts}] * 2).profiles[0]
    assert (party.utilities, party.reservation) == (pytest.approx(utilities), 0)
