"""Domains of Genius: the same utilities as in Genius 10.4, and errors that name the line."""

import re
from pathlib import Path

import numpy as np
import pytest
from accord.agents.bargaining.outcomes import Categorical, Continuous, Integer
from accord.agents.bargaining.solutions import opposition
from accord.core.errors import InputError
from accord.models.bargaining import genius
from accord.models.bargaining.bargain import Bargain

pytestmark = pytest.mark.quick

HERE = Path(__file__).parent / "bargains"
DOMAIN, CAPTAIN, OWNER = (HERE / f"boat_{name}.xml" for name in ("domain", "captain", "owner"))


def boat(
    captain: Path = CAPTAIN, domain: Path = DOMAIN, levels: int = 11, rounds: int | None = 10
) -> Bargain:
    return genius.read(domain, [captain, OWNER], levels=levels, rounds=rounds)


def test_the_sample() -> None:
    bargain = boat()
    assert [type(issue) for issue in bargain.space.issues] == [Categorical, Integer, Continuous]
    assert (bargain.space.shape, bargain.name, bargain.notes) == ((2, 5, 11), "boat_domain", ())
    captain, owner = bargain.profiles
    assert (captain.name, captain.reservation, owner.name, owner.reservation) == (
        "boat_captain",
        0.4,
        "boat_owner",
        0,
    )
    assert captain.discount**10 == pytest.approx(0.5)
    assert owner.discount == 1
    # evaluations divided by the greatest; offset at the lower bound; parameter0 at zero
    index = bargain.space.index({"sail": "red", "berths": 4, "length": 12})
    assert captain.utilities[index] == pytest.approx(
        0.25 * 10 / 40 + 0.25 * (0.2 + 0.2 * 2) + 0.5 * (0.1 * 12 - 0.5)
    )
    # weights belong to indices, items to values, in whatever order they stand; a triangle from 5 over 7 to 15
    assert owner.utilities[index] == pytest.approx(0.2 * 1 + 0.2 * (1 - 0.25 * 2) + 0.6 * 3 / 8)
    best = bargain.space.index({"sail": "red", "berths": 2, "length": 7})
    assert owner.utilities[best] == pytest.approx(1)
    assert captain.utilities.max() == pytest.approx(1)


def nice_or_die(folder: Path) -> list[Path]:
    """Write a domain of three outcomes with the evaluations that give opposition 0.840."""
    items = [("a", 1000, 160), ("b", 160, 1000), ("c", 299, 299)]
    issue = '<utility_space><objective index="0"><issue index="1" name="it">{}</issue>{}</objective></utility_space>'
    files = []
    for name, column in (("domain", 0), ("one", 1), ("other", 2)):
        inside = "".join(
            f'<item index="{k}" value="{item[0]}"' + (f' evaluation="{item[column]}"/>' if column else "/>")
            for k, item in enumerate(items, 1)
        )
        files.append(folder / f"{name}.xml")
        files[-1].write_text(issue.format(inside, '<weight index="1" value="1.0"/>' * bool(column)))
    return files


def test_the_published_opposition_of_a_domain_that_was_read(tmp_path: Path) -> None:
    domain, *profiles = nice_or_die(tmp_path)
    assert opposition(genius.read(domain, profiles, levels=11, rounds=None).utilities) == pytest.approx(0.84)


def changed(folder: Path, sample: Path, old: str, new: str) -> Path:
    text = sample.read_text()
    assert old in text
    file = folder / sample.name
    file.write_text(text.replace(old, new, 1))
    return file


def edited(folder: Path, sample: Path, *changes: tuple[str, str]) -> Path:
    for old, new in changes:
        sample = changed(folder, sample, old, new)
    return sample


UNCHANGED = boat().profiles[0].utilities


@pytest.mark.parametrize(
    "changes",
    [
        [('name="sail"', 'name="canvas"')],
        [('value="white &amp; blue"', 'value="white & blue"')],
        [('value="white &amp; blue" evaluation="40"', 'value="white &amp; blue" evaluation="4" evaluation="40"')],
        [('evaluation="10"></item>', 'evaluation=10></item>')],
        [('evaluation="10"></item>', 'evaluation="7"/><item index="1" value="red" evaluation="10"/>')],
        [('evaluation="10"></item>', 'evaluation="10"/><item value="green" evaluation="40"/>')],
        [('evaluation="10"></item>', 'evaluation="10"/><item value="red" evaluation="null"/>')],
        [('evaluation="10"></item>', 'evaluation="10"><item value="red" evaluation="9"/></item>')],
        [("</issue>", '<criteria_function><item value="red" evaluation="9"/></criteria_function></issue>')],
        [("</issue>", '</issue><issue index="9" name="oars"/><weight index="9" value="1"/>')],
        [("<utility_space>", '<?xml version="1.0"?>\n<!DOCTYPE utility_space>\n<utility_space type="uncertain">')],
        [("</utility_space>", "</utility_space> & the end <")],
        [('<weight index="1" value="0.25">', '<weight index="1" value="9"/><weight index="1" value="0.25">')],
    ],
    ids=[
        "other name", "character &", "attribute twice", "no quotes", "value twice", "unknown value",
        "no evaluation", "item in an item", "nested items", "unknown issue", "declarations", "text at the end",
        "weight twice",
    ],
)  # fmt: skip
def test_the_tolerance_of_genius(tmp_path: Path, changes: list[tuple[str, str]]) -> None:
    assert (boat(captain=edited(tmp_path, CAPTAIN, *changes)).profiles[0].utilities == UNCHANGED).all()


@pytest.mark.parametrize(
    ("changes", "utility"),  # computed with Genius 10.4, for a red sail, 4 berths and a length of 12
    [
        ([('evaluation="10"></item>', 'evaluation="10"/><item value="green" evaluation="80"/>')], 0.53125),
        ([('evaluation="40"', 'evaluation="-40"')], 0.75),
        ([('evaluation="40"', 'evaluation="0"'), ('evaluation="10"', 'evaluation="0"')], 0.5),
        ([('slope="0.2"', 'slope="2"')], 0.6625),
        ([('<evaluator ftype="linear" offset="0.2" slope="0.2"></evaluator>', "")], 0.4125),
        ([('ftype="linear" parameter0="-0.5"', 'ftype="constant" parameter0="-0.5"')], -0.0375),
        ([('index="3" value="0.5"', 'index="3" value="1.5"')], 1),
        ([('index="3" value="0.5"', 'index="3" value="0"')], 0.2125),
    ],
    ids=[
        "unknown value is the best", "negative evaluation", "no value is good", "evaluation above 1", "no evaluator",
        "constant", "utility above 1", "small weights",
    ],
)  # fmt: skip
def test_utilities_of_genius(tmp_path: Path, changes: list[tuple[str, str]], utility: float) -> None:
    bargain = boat(captain=edited(tmp_path, CAPTAIN, *changes))
    index = bargain.space.index({"sail": "red", "berths": 4, "length": 12})
    assert bargain.profiles[0].utilities[index] == pytest.approx(utility, abs=1e-12)


@pytest.mark.parametrize("factor", ["0", "0.0", "1", "1.5", "-3", "", "null", "NaN"])
def test_discount_factors_that_genius_ignores(tmp_path: Path, factor: str) -> None:
    file = changed(tmp_path, CAPTAIN, '<discount_factor value="0.5">', f'<discount_factor value="{factor}">')
    assert boat(captain=file, rounds=None).profiles[0].discount == 1


def test_both_parties_can_have_the_same_profile() -> None:
    one, other = boat(captain=OWNER).profiles
    assert (one.name, other.name) == ("boat_owner", "boat_owner 2")
    assert (one.utilities == other.utilities).all()


def test_nested_objectives(tmp_path: Path) -> None:
    nesting = (
        ("</issue>\n", '</issue>\n<objective index="8" name="rest">'),
        ("</objective>", "</objective></objective>"),
    )
    domain = edited(tmp_path, DOMAIN, *nesting)
    bargain = boat(domain=domain)
    assert bargain.space.names == ("berths", "length", "sail")  # issues of nested objectives come first
    utilities = bargain.profiles[0].utilities.reshape(5, 11, 2).transpose(2, 0, 1).ravel()
    assert utilities == pytest.approx(UNCHANGED, abs=1e-15)


def nonlinear(folder: Path, rectangles: str, utility: str = 'maxutility="20"') -> Path:
    """Write a non-linear profile for a domain with the issues sail, berths (2 to 6) and length."""
    file = folder / "nonlinear.xml"
    file.write_text(
        f'<utility_space type="nonlinear"><objective><utility {utility}><ufun aggregation="sum">{rectangles}</ufun>'
        "</utility></objective></utility_space>"
    )
    return file


def test_nonlinear_spaces(tmp_path: Path) -> None:
    file = nonlinear(
        tmp_path,
        '<hyperRectangle utility="4"><INCLUDES index="2" min="0" max="3"/></hyperRectangle>'
        '<hyperRectangle utility="6" weight="0.5"><EXCLUDES index="2" min="3" max="5"/></hyperRectangle>'
        '<hyperRectangle utility="2"><INCLUDES index="2" min="4" max="9"/><INCLUDES index="2" min="0" max="4"/>'
        '</hyperRectangle><hyperRectangle utility="1"/>'
        '<hyperRectangle utility="9"><INCLUDES index="2" min="8" max="9"/></hyperRectangle>',
    )
    utilities = boat(captain=file).profiles[0].utilities.reshape(2, 5, 11)
    assert utilities[0, :, 0].tolist() == [8 / 20, 5 / 20, 3 / 20, 1 / 20, 4 / 20]  # 2, 3, ... 6 berths
    assert (utilities == utilities[:1, :, :1]).all()


@pytest.mark.parametrize(
    ("rectangles", "utility", "message"),
    [
        (
            '<hyperRectangle utility="1"><INCLUDES index="1" min="0" max="1"/></hyperRectangle>',
            'maxutility="1"',
            "no integer",
        ),
        (
            '<hyperRectangle utility="1"><INCLUDES index="7" min="0" max="1"/></hyperRectangle>',
            'maxutility="1"',
            "index 7",
        ),
        ("<ufun/>", 'maxutility="1"', "needs one <ufun> that is a sum"),
        ("", 'maxutility="0"', "maxutility=0 must be greater than 0"),
        ("", "", "<utility> has no maxutility"),
    ],
)
def test_invalid_nonlinear_spaces(tmp_path: Path, rectangles: str, utility: str, message: str) -> None:
    with pytest.raises(InputError, match=f"nonlinear.xml, line 1: .*{message}"):
        boat(captain=nonlinear(tmp_path, rectangles, utility))


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (
            'value="red"',
            'value="rde"',
            "line 3: the value 'red' of the issue 'sail' has no evaluation; add an <item>",
        ),
        (
            'evaluation="10"',
            'evaluation="ten"',
            "line 4: evaluation='ten' of <item> is not a number",
        ),
        ('slope="0.2"', 'slope="steep"', 'line 8: slope="steep" is not a number'),
        ('ftype="linear"', 'ftype="cubic"', "line 8: evaluators of the type 'cubic' are not supported"),
        ('ftype="linear" parameter0="-0.5"', 'ftype="linear"', "line 12: <evaluator> has no parameter0"),
        (
            '<weight index="1" value="0.25"></weight>',
            "",
            "line 1: the issue 'sail' is missing, or has no weight",
        ),
        ('index="1" value="0.25"', 'index="1" value="inf"', 'line 14: value="inf" is not finite'),
        ("</reservation>", "</reserve>", "line 19: </reserve> is not expected; write </reservation>"),
        ("</utility_space>", "", "write </utility_space> to close the element in line 1"),
        (
            "<utility_space>",
            '<utility_space type="constraint">',
            "line 1: utility spaces of the type 'constraint'",
        ),
    ],
)
def test_invalid_profiles(tmp_path: Path, old: str, new: str, message: str) -> None:
    file = changed(tmp_path, CAPTAIN, old, new)
    with pytest.raises(InputError, match=re.escape(message)) as error:
        boat(captain=file)
    assert str(error.value).startswith(str(file))
    assert "\n" not in str(error.value)


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (' name="sail"', "", "line 4: <issue> has no name"),
        ('upperbound="6"', 'upperbound="1"', "line 8: integer: issue 'berths': low=2 must be at most high=1"),
        (
            'upperbound="6"',
            'upperbound="6.5"',
            "line 8: the bounds 2 and 6.5 of an integer issue must be whole numbers",
        ),
        ('lowerbound="2"', 'lowerbound="2.5"', "must be whole numbers"),
        ('upperbound="6"', "", "line 8: <issue> has no upperbound"),
        ('upperbound="6"', 'upperbound="1e300"', "outcomes"),
        (
            '<range lowerbound="5"',
            '<range lowerbound="50"',
            "line 9: continuous: issue 'length': low=50 must be less",
        ),
    ],
)
def test_invalid_domains(tmp_path: Path, old: str, new: str, message: str) -> None:
    file = changed(tmp_path, DOMAIN, old, new)
    with pytest.raises(InputError, match=re.escape(message)):
        boat(domain=file)


def test_missing_parts(tmp_path: Path) -> None:
    with pytest.raises(
        InputError, match=r"the discount factor 0\.5 refers to the whole negotiation; .*rounds="
    ):
        boat(rounds=None)
    with pytest.raises(
        InputError,
        match=r"needs the parties' profiles; .*files in the same folder: boat_captain.xml, boat_owner.xml",
    ):
        genius.read(DOMAIN, [], levels=11, rounds=None)
    (tmp_path / "a.xml").write_text("<negotiation_template/>")
    with pytest.raises(InputError, match="line 1: the file has no <issue>"):
        boat(domain=tmp_path / "a.xml")
    with pytest.raises(InputError, match="line 1: the issue 'sail' is missing"):
        boat(captain=tmp_path / "a.xml")


EVALUATOR = '<evaluator ftype="linear" offset="0.2" slope="0.2"></evaluator>'


def items(*evaluations: float) -> str:
    return "".join(
        f'<item value="{value}" evaluation="{each}"/>' for value, each in enumerate(evaluations, 2)
    )


def test_an_integer_issue_can_have_items_as_negmas_writes_them(tmp_path: Path) -> None:
    for listed in (items(0.2, 0.4, 0.6, 0.8, 1), items(2, 4, 6, 8, 10)):
        found = boat(captain=changed(tmp_path, CAPTAIN, EVALUATOR, listed)).profiles[0].utilities
        assert found == pytest.approx(UNCHANGED)
    half = boat(captain=changed(tmp_path, CAPTAIN, EVALUATOR, items(0.1, 0.2, 0.3, 0.4, 0.5)))
    index = half.space.index({"sail": "red", "berths": 4, "length": 12})
    assert half.profiles[0].utilities[index] == pytest.approx(0.4125 + 0.25 * 0.3)


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (EVALUATOR, items(0.2, 0.4), "the value 4 of the issue 'berths' has no evaluation"),
        (EVALUATOR, '<function slope="0.2"/>', "has no <evaluator>"),
        ('<discount_factor value="0.5">', '<discount_factor value="0,5">', 'write value="0.5"$'),
        (
            '<discount_factor value="0.5">',
            '<reservation value="low"/><discount_factor value="0.5">',
            "not a number",
        ),
    ],
)
def test_no_default_replaces_data(tmp_path: Path, old: str, new: str, message: str) -> None:
    with pytest.raises(InputError, match=message):
        boat(captain=changed(tmp_path, CAPTAIN, old, new))


def test_notes_name_what_genius_ignores(tmp_path: Path) -> None:
    file = edited(tmp_path, CAPTAIN, (EVALUATOR, ""), ('factor value="0.5"', 'factor value="1.5"'))
    assert boat(captain=file).notes == (
        "discount factor 1.5 of boat_captain.xml not used",
        "boat_captain.xml does not evaluate the issue berths",
    )


@pytest.mark.parametrize(
    ("evaluator", "evaluations"),  # of 2 to 6 berths
    [
        ('<evaluator ftype="linear" parameter0="-1.1" parameter1="0.4"/>', [0, 0.1, 0.5, 0.9, 1]),
        ('<evaluator ftype="linear" offset="1.3" slope="-0.4"/>', [1, 0.9, 0.5, 0.1, 0]),
        (
            '<evaluator ftype="triangular" parameter0="2.5" parameter1="5.5" parameter2="4.5"/>',
            [0, 0.25, 0.75, 0.5, 0],
        ),
        (
            '<evaluator ftype="triangular" parameter0="3" parameter1="7" parameter2="3"/>',
            [0, 1, 0.75, 0.5, 0.25],
        ),
        (
            '<evaluator ftype="triangular" parameter0="1" parameter1="5" parameter2="5"/>',
            [0.25, 0.5, 0.75, 0, 0],
        ),
        (items(0.3, 1.5, 0.6, 0, 1.2), [0.2, 1, 0.4, 0, 0.8]),
    ],
)
@pytest.mark.parametrize("bounds", [' lowerbound="2" upperbound="6"', ""])
def test_the_evaluations_of_all_levels(
    tmp_path: Path, evaluator: str, evaluations: list[float], bounds: str
) -> None:
    file = edited(tmp_path, CAPTAIN, (EVALUATOR, evaluator), (' lowerbound="2" upperbound="6"', bounds))
    red_and_short = boat(captain=file).profiles[0].utilities.reshape(2, 5, 11)[0, :, 0]
    assert red_and_short == pytest.approx(0.25 * 10 / 40 + 0.25 * np.array(evaluations))


@pytest.mark.parametrize(("best", "utility"), [("1e-5", 0.25 * 0.1), ("9e-6", 0)])
def test_tiny_evaluations_count_as_0(tmp_path: Path, best: str, utility: float) -> None:
    file = edited(tmp_path, CAPTAIN, ('evaluation="10"', 'evaluation="1e-6"'), ('"40"', f'"{best}"'))
    assert boat(captain=file).profiles[0].utilities[0] == pytest.approx(utility + 0.25 * 0.2)


def test_a_rectangle_can_bound_the_first_issue_and_exceed_its_range(tmp_path: Path) -> None:
    domain = tmp_path / "domain.xml"
    domain.write_text(
        '<objective><issue index="7" name="a" type="integer" lowerbound="3" upperbound="6"/></objective>'
    )
    rectangles = "".join(
        f'<hyperRectangle utility="{utility}"><INCLUDES index="7" min="{low}" max="{high}"/></hyperRectangle>'
        for utility, low, high in [(0.1, 5, 9), (0.2, 6, 6), (0.05, 0, 3), (0.4, 7, 8)]
    )
    file = nonlinear(tmp_path, rectangles, 'maxutility="0.5"')
    assert genius.read(domain, [file, file], levels=2, rounds=None).utilities[:, 0] == pytest.approx(
        [0.1, 0, 0.2, 0.6]
    )
