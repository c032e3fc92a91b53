"""What the table of `Result.robustness` says: cautions, unvaried defaults, and its form in a notebook."""

from dataclasses import dataclass
from typing import Any, Literal

import mesa
import pytest
from accord import InputError, Traitor, sweep
from accord.analysis.robustness import unvaried
from accord.analysis.robustness.original import Original
from accord.analysis.robustness.unvaried import list_unvaried_defaults
from accord.analysis.robustness.variants import build_variants
from pydantic import BaseModel

from .test_trials import Line, read_text

pytestmark = pytest.mark.filterwarnings("ignore::accord.core.cautions.SettingWarning")

PARAMS = {"size": 1, "seed": 4, "bank": {"rate": 2, "fee": 3}}


@dataclass
class Law:
    tax: float = 0.2
    cap: int = 9


class Bank(mesa.Model):
    def __init__(self, params: Any = PARAMS, law: Any = None, rng: Any = None) -> None:
        super().__init__(rng=rng)
        self.income = params["size"] * params["bank"]["rate"] + params["bank"]["fee"]
        self.datacollector = mesa.DataCollector({"income": "income"})

    def step(self) -> None:
        self.datacollector.collect(self)
        self.running = False


@pytest.fixture(scope="module")
def banks() -> dict[Any, Any]:
    return {7: sweep(Bank, {"params.bank.rate": 7}), (7, 8): sweep(Bank, {"params.bank.rate": [7, 8]})}


@pytest.fixture(scope="module")
def lines() -> Any:
    return sweep(Line, x=[1, 100, 101], replicates=3, seed=1)


def test_a_misspelt_key_is_identical_and_only_its_caution_is_new() -> None:
    result = sweep(Bank, {"params.size": [1, 2], "params.sise": 1})
    table = result.robustness(replicates=3, **{"params.bank.rates": 5, "params.bank.rate": 2.001})
    assert table["finding"].tolist() == ["identical in all 6 runs", "mean at params.size=2"]
    text = read_text(table)
    assert "Caution: with params.bank.rates=5, " in text
    assert text.count("Caution") == 1
    assert "may never have acted" in text
    assert text.endswith("Not varied: law=None, params.bank.fee=3.")


@pytest.mark.parametrize("rates", [7, (7, 8)])
def test_an_alternative_that_a_dotted_factor_overrules_is_refused(banks: Any, rates: Any) -> None:
    result = banks[rates]
    bank = {"rate": 5, "fee": 3}
    for alternative in ({"params.bank": bank}, {"params": {"size": 1, "bank": bank}}):
        with pytest.raises(InputError, match=r"params\.bank\.rate would overrule"):
            result.robustness(**alternative)


@pytest.mark.parametrize(("rates", "entry"), [(7, {"rate": 7}), (7, {}), ([7, 8], {"rate": 2})])
@pytest.mark.slow
def test_an_alternative_that_asks_for_no_other_entry_runs(rates: Any, entry: dict[str, int]) -> None:
    result = sweep(Bank, {"params.bank.rate": rates})
    table = result.robustness(replicates=3, **{"params.bank": {"fee": 10, **entry}})
    assert table["after"][0] - table["before"][0] == 7
    assert read_text(table).endswith("Not varied: law=None, params.size=1.")


@pytest.mark.parametrize(
    ("model", "factors", "listed", "omitted"),
    [
        (Bank, {"params": PARAMS, "law": Law(cap=3)}, ["law.tax=0.2"], "law law.cap params.size"),
        (
            "market",
            {},
            ["periods=5", "tolerance=0.05", "traitors=0"],
            "conduct conduct.factor gang mix_side roles parties",
        ),
        (
            "market",
            {"institution": "call-auction(k=0.5)"},
            ["tax=0"],
            "institution institution.k shouts tolerance",
        ),
        (
            "market",
            {"conduct": "misreport + breach", "traitor_share": 0.1},
            ["conduct.factor=1.1", "conduct.p=1", "escrow=True"],
            "traitors",
        ),
        ("negotiation", {}, ["rivals.beta=0.2", "tactic.accept.scale=1"], "discounting rival_offers"),
        (
            "negotiation",
            {"domain": "trade", "conduct": {"buyer": "bluff"}},
            ["domain.low=0"],
            "traitors placement",
        ),
        (
            "price-ledger",
            {"mechanism": ["quorum", "quorum(size=3)"], "network.n": 9},
            ["network=torus"],
            "mechanism.size network.rows guess_error patience head_start",
        ),
        ("generals", {"traitors": [0, 1, 2]}, ["f=0 or 1 or 2", "conduct=silent"], "max_events relay"),
    ],
)
def test_unvaried_defaults(model: Any, factors: dict[str, Any], listed: list[str], omitted: str) -> None:
    texts = list_unvaried_defaults(Original(sweep(model, factors, max_steps=1)), [])
    assert set(listed) <= set(texts)
    assert not {text.partition("=")[0] for text in texts} & set(omitted.split())


def test_a_class_of_agents_lists_only_its_own_parameters() -> None:
    class Greedy(Traitor):
        def __init__(self, model, markup=0.3, step_size=2):
            super().__init__(model)

        def quote(self, listener):
            return 1.0

    result = sweep("averaging", network="complete(n=3)", traitors=1, conduct=Greedy, max_steps=1)
    texts = list_unvaried_defaults(Original(result), [])
    assert [text for text in texts if text.startswith("conduct")] == [
        "conduct.markup=0.3",
        "conduct.step_size=2",
    ]


def test_a_new_part_also_tests_its_changed_parameters() -> None:
    original = Original(sweep("averaging", network="complete(n=3)"))
    variants = build_variants(original, {"initial": "uniform(high=5)"})
    texts = list_unvaried_defaults(original, variants)
    assert [text for text in texts if text.startswith(("initial", "max_steps"))] == ["initial.low=0"]


def test_a_notebook_shows_the_printed_cells_and_notes() -> None:
    table = sweep(Line, x=[1, 4], slope=[2, 3], seed=1).robustness(divisor=-3, replicates=3)
    cells = ["divisor=-3", "reverses", "difference: x=4 minus 1, at slope=3", "9", "-3"]
    assert f"alternative verdict finding before after {' '.join(cells)} reverses: " in read_text(table)
    html = table._repr_html_()
    assert all(f"<td>{cell}</td>" in html for cell in cells)
    assert "<p>Values of y from 3 replicates" in html
    assert "after_low" not in html
    assert "after_low" in table[["after_low"]]._repr_html_()


def test_an_unclear_row_asks_for_four_times_the_runs() -> None:
    table = sweep(Line, seed=[1, 2]).robustness(slope=9)
    assert read_text(table).endswith("To decide an unclear row, try a sweep with 8 seeds.")


def test_a_caution_of_two_alternatives_is_printed_once() -> None:
    text = read_text(
        sweep("market", network="complete(n=4)", periods=1).robustness(
            replicates=3, conduct=["bluff", "breach"]
        )
    )
    assert text.count("Caution") == 1
    assert 'Caution: with conduct="bluff" or conduct="breach", conduct has no effect' in text


def test_steps_without_agreement_are_counted_before_and_after() -> None:
    result = sweep(
        "averaging", network=["complete(n=8)", "ring(n=8)"], rule="w-msr(f=1)", replicates=3, seed=1
    )
    text = read_text(result.robustness("steps", replicates=3, **{"rule.f": [0, 7]}))
    assert "In your sweep, 3 of 6 runs ended without agreement." in text
    assert "With rule.f=7, 6 of 6 runs ended without agreement." in text
    assert "With rule.f=0" not in text


@pytest.mark.parametrize(("x", "has_note"), [([100, 101], True), ([1, 100], False), (100, False)])
def test_a_shifted_mean_does_not_vouch_for_the_differences(lines: Any, x: Any, has_note: bool) -> None:
    table = lines.select(x=x).robustness(replicates=3, slope=3)
    assert table["verdict"].tolist() == ["shifts"]
    assert ("A shifted mean does not show" in read_text(table)) == has_note


def test_a_note_says_that_other_lies_replace_the_chosen_one() -> None:
    result = sweep(
        "generals", network="complete(n=4)", traitors=1, conduct="equivocating", replicates=2, seed=1
    )
    assert "Other lies replace your conduct=equivocating" in read_text(result.robustness(replicates=3))


@pytest.mark.parametrize(("rates", "entry"), [(7, {"rate": 7}), (7, {}), ((7, 8), {"rate": 2})])
def test_an_alternative_may_repeat_or_omit_a_dotted_factor(
    banks: Any, rates: Any, entry: dict[str, int]
) -> None:
    (variant,) = build_variants(Original(banks[rates]), {"params.bank": {"fee": 10, **entry}})
    assert variant.levels[0]["params.bank.rate"] == 7


@pytest.mark.parametrize(("rates", "rate"), [(7, 2), (7, 9), (7, None), ((7, 8), 1)])
def test_any_other_value_of_a_dotted_factor_is_refused(banks: Any, rates: Any, rate: int | None) -> None:
    with pytest.raises(InputError, match="would overrule"):
        build_variants(Original(banks[rates]), {"params.bank": {"fee": 10, "rate": rate}})


class Charter(BaseModel):
    vote: Literal["open", "secret"] = "open"


@pytest.mark.parametrize(
    ("value", "other"),
    [(True, False), (False, True), (3, 4), (0.6, 0.3), ("open", "secret"), ("secret", "open")],
)
def test_a_default_is_probed_with_another_value(value: object, other: object) -> None:
    assert unvaried._choose_other_value(unvaried._Field("charter.vote", Charter(), value)) == other


def test_the_defaults_of_settings_objects() -> None:
    defaults = map(unvaried._read_class_defaults, [Charter(vote="secret"), Law(cap=1), PARAMS])
    assert list(defaults) == [{"vote": "open"}, {"tax": 0.2, "cap": 9}, {}]


def test_settings_that_contain_themselves_end_at_a_depth_of_eight() -> None:
    loop: dict[str, Any] = {"fee": 1}
    loop["next"] = loop
    assert [field.path for field in unvaried._walk_fields(loop)] == ["next." * n + "fee" for n in range(9)]


@pytest.mark.parametrize(("values", "text"), [("ab", "a or b"), ("abcd", "a or b or c or others")])
def test_up_to_three_values_of_a_default_are_listed(values: str, text: str) -> None:
    assert unvaried._join_values(list(values)) == text
