"""Saved bargains: a file gives the same utilities when accord reads it again."""

from pathlib import Path
from xml.etree import ElementTree

import numpy as np
import pytest
from accord.agents.bargaining.outcomes import Categorical, Continuous, Integer, Space
from accord.agents.bargaining.preferences.quasi_linear import QuasiLinear
from accord.agents.bargaining.profile import Profile
from accord.core.errors import InputError
from accord.models.bargaining.bargain import Bargain
from accord.models.bargaining.domains import domains
from accord.models.bargaining.domains.file import File

pytestmark = pytest.mark.quick

HERE = Path(__file__).parent / "bargains"
FLAT = str(HERE / "flat.toml")
BOAT = {
    "name": "file",
    "path": str(HERE / "boat_domain.xml"),
    "profiles": [str(HERE / f"boat_{name}.xml") for name in ("captain", "owner")],
    "rounds": 10,
}
SPACE = Space([Categorical('a "good" name', ["R&D", "<5 %", "öl"]), Integer("n", 0, 1)])


def read_again(bargain: Bargain, file: Path) -> Bargain:
    saved, *profiles = map(str, bargain.save(file, rounds=10))
    return File(saved, profiles, rounds=10 if profiles else None).build()


@pytest.mark.parametrize("suffix", [".toml", ".xml"])
@pytest.mark.parametrize(
    "choice", [FLAT, BOAT, "pie(steps=10, powers=[0.5, 1], discount=0.9)"], ids=["flat", "boat", "pie"]
)
def test_a_saved_bargain(tmp_path: Path, choice: object, suffix: str) -> None:
    bargain = domains.choose(choice).build()
    again = read_again(bargain, tmp_path / f"saved{suffix}")
    assert np.abs(again.utilities - bargain.utilities).max() < 1e-14
    assert (again.names, again.space.shape) == (bargain.names, bargain.space.shape)
    assert (again.disagreement == bargain.disagreement).all()
    assert [each.discount for each in again.profiles] == pytest.approx(
        [each.discount for each in bargain.profiles]
    )
    if suffix == ".toml":
        assert again.space == bargain.space


@pytest.mark.parametrize("suffix", [".toml", ".xml"])
def test_names_and_constant_utilities(tmp_path: Path, suffix: str) -> None:
    parties = [
        Profile(np.arange(6) / 5, name="Ann/Bob = 1 & 2"),
        Profile(np.full(6, 0.5)),
        Profile(np.zeros(6)),
    ]
    again = read_again(Bargain(SPACE, parties, "x\n[y]"), tmp_path / f"saved{suffix}")
    assert again.space.issues[0] == SPACE.issues[0]
    assert again.names == ("Ann/Bob = 1 & 2", "party 2", "party 3")
    assert again.utilities == pytest.approx(np.stack([each.utilities for each in parties], axis=1), abs=1e-15)


def test_other_programs_compute_the_same_utilities(tmp_path: Path) -> None:
    # in Genius and NegMAS, the utility of an outcome is the sum of weight times evaluation over the issues
    bargain = domains.choose("pie(steps=10)").build()
    _, *profiles = bargain.save(tmp_path / "pie.xml")
    for file, profile in zip(profiles, bargain.profiles, strict=True):
        root = ElementTree.parse(file).getroot()
        (issue,), (weight,) = root.iter("issue"), root.iter("weight")
        assert issue.get("type") == "discrete"
        found = [
            float(weight.attrib["value"]) * float(item.attrib["evaluation"]) for item in issue.iter("item")
        ]
        assert found == pytest.approx(profile.utilities.tolist())


def test_utilities_that_are_no_sums(tmp_path: Path) -> None:
    bargain = Bargain(SPACE, [Profile([0, 0, 0, 0, 0, 1]), Profile([5, 4, 3, 2, 1, 0])])
    assert (read_again(bargain, tmp_path / "saved.toml").utilities == bargain.utilities).all()
    with pytest.raises(
        InputError, match=r"party 1: Genius needs utilities that are sums over the issues; save .* as .toml"
    ):
        bargain.save(tmp_path / "saved.xml")
    with pytest.raises(
        InputError, match="buyer: Genius needs utilities from 0 to 1, but these are -20 to 80; scale them"
    ):
        domains.choose("trade(value=80, cost=30)").build().save(tmp_path / "saved.xml")
    assert [file.name for file in tmp_path.iterdir()] == ["saved.toml"]


def test_errors(tmp_path: Path) -> None:
    pie = domains.choose("pie(steps=10, discount=0.9)").build()
    with pytest.raises(InputError, match=r"unknown kind of file '.json'; use .toml, or .xml for Genius"):
        pie.save("pie.json")
    with pytest.raises(InputError, match="cannot be written"):
        pie.save(tmp_path / "none" / "pie.toml")
    with pytest.raises(InputError, match="first: Genius needs one discount factor for all rounds"):
        pie.save(tmp_path / "pie.xml")
    with pytest.raises(InputError, match=r"the file would need 100,001 numbers for each party"):
        domains.choose("pie(steps=100_000)").build().save(tmp_path / "pie.toml")


def test_a_price_times_a_quantity_needs_no_list_of_all_outcomes(tmp_path: Path) -> None:
    bargain = File(str(HERE / "suppliers.toml")).build()
    again = read_again(bargain, tmp_path / "saved.toml")
    assert (again.space, again.names) == (bargain.space, bargain.names)
    assert (again.utilities == bargain.utilities).all()
    text = (tmp_path / "saved.toml").read_text()
    assert text.count('money = "price", quantity = "quantity"') == 4
    assert "values.quantity = [700, 1400, 2100, 2800, 3500]\nvalues.weeks = [1500, 700, 300, 0]" in text


def test_a_contract_with_many_outcomes_and_rounded_prices(tmp_path: Path) -> None:
    space = Space([SPACE.issues[0], Integer("tons", 1, 400), Continuous("€ a ton", 0.1, 0.7, 100)])
    shared = {"money": "€ a ton", "quantity": "tons", "values": [[0.1, 0, -0.7], [0, 0]]}
    sides = [QuasiLinear("buyer", 0.61, needed=333, **shared), QuasiLinear("seller", 0.13, **shared)]
    bargain = Bargain(space, [Profile(each(space)) for each in sides])
    assert np.abs(read_again(bargain, tmp_path / "saved.toml").utilities - bargain.utilities).max() < 1e-11


def test_a_profile_of_genius_has_indices_from_1_and_evaluations_up_to_1(tmp_path: Path) -> None:
    # 0.1 + (0.2, 0, 0.5) + (0.3, 0); each issue gets half of the constant
    parties = [Profile([0.6, 0.3, 0.4, 0.1, 0.9, 0.6]), Profile(np.zeros(6))]
    _, first, second = Bargain(SPACE, parties).save(tmp_path / "it.xml")
    assert (first.name, second.name) == ("it-1-party-1.xml", "it-2-party-2.xml")
    root = ElementTree.parse(first).getroot()
    indices = [[element.get("index") for element in root.iter(tag)] for tag in ("issue", "weight", "item")]
    assert indices == [["1", "2"], ["1", "2"], ["1", "2", "3", "1", "2"]]
    assert [float(weight.get("value")) for weight in root.iter("weight")] == pytest.approx([0.55, 0.35])
    evaluations = [float(item.get("evaluation")) for item in root.iter("item")]
    assert evaluations == pytest.approx([5 / 11, 1 / 11, 1, 1, 1 / 7])


@pytest.mark.parametrize("utilities", [[-0.1, 0.5], [0.5, 1.1]])
def test_genius_cannot_have_utilities_beyond_0_and_1(tmp_path: Path, utilities: list[float]) -> None:
    with pytest.raises(InputError, match="from 0 to 1"):
        Bargain(Space([Integer("n", 0, 1)]), [Profile(utilities)] * 2).save(tmp_path / "it.xml")


@pytest.mark.parametrize("unit", [1e-12, 1e6])
def test_rounding_is_relative_to_the_utilities(tmp_path: Path, unit: float) -> None:
    nearly_a_sum, with_a_small_issue = [0, 1, 2, 3, 4, 5.000001], [0, 1e-6, 2, 2 + 1e-6, 4, 4 + 1e-6]
    bargain = Bargain(
        SPACE, [Profile(unit * np.array(values)) for values in (nearly_a_sum, with_a_small_issue)]
    )
    again = read_again(bargain, tmp_path / "saved.toml")
    assert again.utilities / unit == pytest.approx(bargain.utilities / unit, abs=1e-12)


def test_a_profile_replaces_no_file_of_the_user(tmp_path: Path) -> None:
    domains.choose("pie(steps=4)").build().save(tmp_path / "pie.xml")
    domain, _, profile = domains.choose("pie(steps=5)").build().save(tmp_path / "pie.xml")
    profile.write_text("edited")
    saved = domain.read_bytes()
    with pytest.raises(InputError, match=f"does not replace .*{profile.name}"):
        domains.choose("pie(steps=6)").build().save(domain)
    assert (domain.read_bytes(), profile.read_text()) == (saved, "edited")
