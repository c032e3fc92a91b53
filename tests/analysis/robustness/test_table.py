"""What the table of `Result.robustness` says: cautions, unvaried defaults, and its form in a notebook."""

from typing import Any

import mesa
import pytest
from accord import InputError, sweep
from accord.analysis.robustness.original import Original
from accord.analysis.robustness.unvaried import list_unvaried_defaults
from accord.analysis.robustness.variants import build_variants

from .test_trials import Line, read_text

pytestmark = [pytest.mark.quick, pytest.mark.filterwarnings("ignore::accord.core.cautions.SettingWarning")]

PARAMS = {"size": 1, "seed": 4, "bank": {"rate": 2, "fee": 3}}


class Bank(mesa.Model):
    def __init__(self, params: Any = PARAMS, rng: Any = None) -> None:
        super().__init__(rng=rng)
        self.income = params["size"] * params["bank"]["rate"] + params["bank"]["fee"]
        self.datacollector = mesa.DataCollector({"income": "income"})

    def step(self) -> None:
        self.datacollector.collect(self)
        self.running = False


@pytest.fixture(scope="module")
def banks() -> dict[Any, Any]:
    return {7: sweep(Bank, {"params.bank.rate": 7}), (7, 8): sweep(Bank, {"params.bank.rate": [7, 8]})}


def test_a_misspelt_alternative_is_refused(banks: Any) -> None:
    with pytest.raises(InputError, match=r"did you mean params\.bank\.fee\?"):
        banks[7].robustness(**{"params.bank.fees": 5})


@pytest.mark.slow
def test_an_unused_key_is_identical() -> None:
    result = sweep(Bank, {"params.size": [1, 2]})
    table = result.robustness(replicates=3, **{"params.bank.unused": 5, "params.bank.rate": 2.001})
    assert table["finding"].tolist() == ["identical in all 6 runs", "mean at params.size=2"]
    text = read_text(table)
    assert "may never have acted" in text
    assert text.endswith("Not varied: all other settings.")


@pytest.mark.slow
def test_only_the_new_caution_of_an_alternative_is_shown() -> None:
    class Audit(Bank):
        def __init__(self, last: int = 20, rng: Any = None) -> None:
            super().__init__(rng=rng)
            self.last = last

        def step(self) -> None:
            if self.steps <= self.last:
                self.datacollector.collect(self)

    recent = sweep(Audit, last=20, max_steps=20, workers=1)
    assert read_text(recent.robustness(replicates=3, last=5)).count("Caution: with last=5, ") == 1
    stale = sweep(Audit, last=10, max_steps=20, workers=1)
    assert "Caution: with" not in read_text(stale.robustness(replicates=3, last=5))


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
    assert read_text(table).endswith("Not varied: all other settings.")


@pytest.mark.parametrize(
    ("model", "factors", "listed"),
    [
        ("market", {"institution": "call-auction(k=0.2)"}, "trader=truthful periods=5"),
        (
            "negotiation",
            {"domain": "trade", "conduct": {"buyer": "bluff"}},
            "procedure=alternating-offers tactic=time-dependent deadline=100 break_off=0.0",
        ),
        ("price-ledger", {"mechanism.size": 3, "network.n": 9}, "witnesses relative_tolerance=0.01"),
        (
            "generals",
            {"traitors": [0, 1], "network.n": 4},
            "protocol=bracha initial=bits(p=1.0) f=1 channel=constant placement=random conduct=forging",
        ),
    ],
)
def test_unvaried_defaults(model: str, factors: dict[str, Any], listed: str) -> None:
    assert list_unvaried_defaults(Original(sweep(model, factors, max_steps=1)), []) == listed.split()


def test_an_assumption_is_varied_if_one_of_its_parameters_is() -> None:
    original = Original(sweep("price-ledger", network="complete(n=4)", max_steps=1))
    variants = build_variants(original, {"mechanism.size": 1})
    assert list_unvaried_defaults(original, []) == [
        "mechanism=quorum",
        *list_unvaried_defaults(original, variants),
    ]


@pytest.mark.slow
def test_only_the_users_own_alternatives_get_cautions() -> None:
    result = sweep("generals", network="complete(n=4)", protocol="flood-set", traitors=1, seed=1)
    declared = result.robustness(replicates=3)
    assert {'conduct="colluding"', 'conduct="corrupting"'} <= set(declared["alternative"])
    assert "Caution" not in read_text(declared)
    assert "Caution" in read_text(result.robustness(replicates=3, conduct=["colluding", "corrupting"]))


def test_a_notebook_shows_the_printed_cells_and_notes() -> None:
    table = sweep(Line, x=[1, 4], slope=[2, 3], seed=1).robustness(divisor=-3, replicates=3)
    cells = ["divisor=-3", "reverses", "difference: x=4 minus 1, at slope=3", "9", "-3"]
    assert f"alternative verdict finding before after {' '.join(cells)} Values of y" in read_text(table)
    html = table._repr_html_()
    assert all(f"<td>{cell}</td>" in html for cell in cells)
    assert "<p>Values of y from 3 replicates" in html
    assert "after_low" not in html
    assert "after_low" in table[["after_low"]]._repr_html_()


@pytest.mark.slow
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
