"""`Result.tolerance` gives the known bounds, and claims only what was tried."""

import re
import warnings
from types import SimpleNamespace

import accord
import pandas as pd
import pytest
from accord.__main__ import main
from accord.analysis.tolerance import notes
from accord.analysis.tolerance.advice import _passed_only_with_faulty_sender, advise_further_trials
from accord.analysis.tolerance.rows import Bracket, Row, build_rows
from accord.analysis.tolerance.table import _format_level
from accord.models.catalogue import models

pytestmark = [pytest.mark.quick, pytest.mark.usefixtures("few_replicates")]


def sweep(model="generals", replicates=3, **factors):
    return accord.sweep(model, **{"conduct": "byzantine", **factors}, replicates=replicates, seed=1)


def read_columns(table, *names):
    return [[None if pd.isna(value) else value for value in table[name]] for name in names]


def read_printed_row(table, row=0):
    heading, *lines = [line for line in repr(table).splitlines() if not line.startswith("Stored runs only")]
    return dict(zip(heading.split(), re.split(r"  +", lines[row]), strict=False))


def read_text(table):
    return " ".join(repr(table).split())


@pytest.fixture(scope="module")
def quorums():
    protocols = [f"ratification(quorum={quorum})" for quorum in (6, 7, 9)]
    return sweep(
        protocol=protocols,
        network="complete(n=9)",
        f=2,
        traitors=range(6),
        replicates=4,
        placement="random",
        initial="bits",
    )


@pytest.fixture(scope="module")
def quorum_row(quorums):
    return build_rows(models["generals"], quorums)[0]


@pytest.mark.slow
def test_a_quorum_trades_safety_against_liveness(quorums):
    # a quorum q of n is safe against 2q - n - 1 traitors, and live against n - q
    table = quorums.tolerance()
    assert read_columns(table, "tolerated", "safe", "proven") == [[2, 2, 0], [2, 4, 5], [2, 2, 2]]
    assert table["fails_at"].tolist() == [3, 3, 1]
    assert table["failure"].tolist() == ["agreement", "unfinished", "unfinished"]
    assert table["attack"].tolist() == ["colluding", "silent", "silent"]
    assert "only safety" in read_text(table)
    assert "only safety" not in read_text(quorums.select(protocol="ratification(quorum=7)").tolerance())


@pytest.mark.slow
def test_the_named_runs_show_the_failures(quorums):
    fork, stall, veto = (quorums.replay(run).verdict for run in quorums.tolerance()["run"])
    assert (fork.agreement, stall.termination, veto.termination) == ("violated", "inconclusive", "violated")


@pytest.mark.slow
@pytest.mark.heavy_except("averaging-factors2-expected2", "price-ledger-factors3-expected3")
@pytest.mark.parametrize(
    ("model", "factors", "expected"),
    [
        # connectivity must exceed 2f (Dolev 1982)
        pytest.param(
            "generals",
            {"network": ["complete(n=7)", "wheel(n=7)", "ring(n=7)"], "f": "traitors"},
            [[2, 1, 0], [None] * 3, [2, 1, 0]],
            marks=pytest.mark.slow,
        ),
        pytest.param(
            "servers",
            {
                "protocol": ["raft", "pbft"],
                "placement": "first",
                "commands": 2,
                "max_steps": 400,
                "replicates": 3,
            },
            [[0, 2]] * 3,
            marks=pytest.mark.slow,
        ),
        pytest.param(
            "averaging",
            {"rule": ["linear", "w-msr(f=2)", "w-msr"], "max_steps": 200},
            [[0, 2, 2], [0, 2, None], [None] * 3],
            marks=pytest.mark.slow,
        ),
        (
            "price-ledger",
            {
                "mechanism": ["averaging", "quorum(size=3)", "merkle"],
                "network": "complete(n=13)",
                "witnesses": 5,
                "pairs": 1,
                "traitors": range(5),
                "replicates": 3,
            },
            [[0, 2, 4], [0, 2, 4], [None] * 3],
        ),
    ],
)
def test_known_bounds(model, factors, expected):
    result = sweep(model, **{"network": "complete(n=7)", "traitors": range(4), "replicates": 10} | factors)
    assert read_columns(result.tolerance(), "tolerated", "safe", "proven") == expected


@pytest.mark.parametrize(
    ("traitors", "value", "text"),
    [([0, 1], 1, "all 1 tried"), ([0, 3], 0, "0 to 2"), ([3, 4], None, "below 3"), ([0, 2, 3], 2, "2")],
)
def test_the_printed_form_leaves_untried_numbers_open(quorums, traitors, value, text):
    table = quorums.select(traitors=traitors, protocol="ratification(quorum=6)").tolerance(stored_only=True)
    assert read_columns(table, "tolerated") == [[value]]
    assert read_printed_row(table)["tolerated"] == text
    assert ("fails_at" in read_printed_row(table)) == (3 in traitors)
    assert f"<td>{text}</td>" in table._repr_html_()


def test_only_unchanged_numbers_keep_their_printed_form(quorums):
    table = quorums.tolerance()
    assert read_printed_row(table.sort_values("tolerated")[["safe"]]) == {"safe": "all 5 tried"}
    for changed in (
        table.set_index("protocol"),
        table.T,
        table.describe(),
        pd.concat([table, table.assign(safe=1)]),
    ):
        assert "tried" not in repr(changed)
    table.loc[2, "safe"] = 1
    assert "tried" not in repr(table)


@pytest.mark.slow
def test_a_lying_sender_does_not_make_a_ring_look_perfect():
    # nobody follows this sender, which is no failure, but the search of all placements finds the cut
    settings = {"network": "ring(n=7)", "traitors": [0, 1], "conduct": "forging"}
    text = read_text(sweep(**settings, placement="first").tolerance())
    assert "some weak spots were not tried" in text
    assert "the sender was always a traitor" in text
    assert sweep(**settings).tolerance()["tolerated"].tolist() == [0]


@pytest.mark.parametrize(
    ("model", "protocol"),
    [pytest.param("treaty", "ratification", marks=pytest.mark.slow), ("generals", "dolev-strong")],
)
def test_the_note_says_if_the_sender_was_always_a_traitor(model, protocol):
    settings = {"protocol": protocol, "network": "ring(n=7)", "f": 1, "traitors": [0, 2]}
    assert 'also try placement="spare-witnesses"' in read_text(
        sweep(model, **settings, placement="first").tolerance()
    )
    advised = sweep(
        model, 8, **settings, conduct="silent", placement=["first", "spare-witnesses"]
    ).tolerance()
    assert advised["tolerated"].tolist() == [0]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("model", "settings", "placement"),
    [
        (
            "generals",
            {"protocol": "bracha(echo=3)", "f": 1, "traitors": 1, "placement": "spare-witnesses"},
            "first",
        ),
        (
            "price-ledger",
            {"mechanism": "merkle", "network": "complete(n=13)", "witnesses": 4, "traitors": 4, "pairs": 1}
            | {"placement": "random"},
            "weak-spots",
        ),
    ],
)
def test_the_advised_placement_finds_a_hidden_failure(model, settings, placement):
    settings = {"network": "complete(n=7)"} | settings
    table = sweep(model, 20, **settings).tolerance()
    assert table["fails_at"].isna().all()
    assert f'placement="{placement}"' in read_text(table)
    advised = sweep(model, 20, **settings | {"placement": placement}).tolerance()
    assert advised["fails_at"].tolist() == [settings["traitors"]]


@pytest.mark.slow
def test_safe_needs_a_fixed_f_even_with_one_number_of_traitors():
    assert read_columns(
        sweep(network="complete(n=4)", traitors=1, f=["traitors", 1]).tolerance(), "safe"
    ) == [[None, 1]]


def test_a_failure_without_traitors_names_no_attack():
    table = sweep(replicates=1, traitors=[0, 1], max_steps=1).tolerance()
    assert read_columns(table, "tolerated", "fails_at", "failure", "attack") == [
        [None],
        [0],
        ["limit"],
        [None],
    ]
    assert read_printed_row(table)["tolerated"] == "none"
    assert "limit: " in read_text(table)


@pytest.mark.slow
def test_a_lost_quorum_is_not_blamed_on_the_limit():
    table = sweep("servers", conduct="silent", traitors=[2, 3], commands=1, max_steps=150).tolerance()
    assert read_columns(table, "tolerated", "safe", "failure") == [[2], [3], ["unfinished"]]


@pytest.mark.slow
def test_opinions_that_stay_apart_are_safe():
    table = sweep("averaging", network="complete(n=7)", conduct="equivocating", traitors=[0, 2]).tolerance()
    assert read_columns(table, "tolerated", "safe", "failure") == [[0], [2], ["unfinished"]]


@pytest.mark.slow
def test_a_treaty_may_outvote_a_country():
    result = sweep("treaty", traitors=[0, 1])
    assert "inconclusive" in set(result.select(traitors=0).runs["consent"])
    assert result.tolerance()["tolerated"].tolist() == [0]


class Broken(accord.Traitor):
    def quote(self, listener):
        raise ValueError("a typo")


def test_other_conducts_have_their_own_rows_and_an_error_is_not_safe():
    conducts = ["byzantine", "crash(at=50)", Broken]
    with pytest.warns(accord.agents.SettingWarning, match="crash"):
        result = sweep(
            f=1,
            traitors=range(3),
            conduct=conducts,
            placement=["first", "last"],
            initial="bits",
            control={"conduct": "honest"},
        )
    table = result.tolerance()
    assert table["conduct"].tolist() == ["byzantine", "crash(at=50)", "broken"]
    assert read_columns(table, "tolerated", "safe", "failure") == [
        [1, 2, 0],
        [1, 2, 0],
        ["agreement", None, "error"],
    ]
    assert "each level of placement (first, last) with 3 replicates;" in read_text(table)
    assert "bracha needs" not in read_text(table)
    assert "configured to tolerate 1 traitor, and there are 2" in read_text(table)


@pytest.mark.slow
def test_a_sweep_with_only_errors_has_a_table():
    table = sweep(f=1, traitors=[1, 2], conduct=Broken).tolerance(stored_only=True)
    assert read_columns(table, "tolerated", "safe", "proven", "failure") == [
        [None],
        [None],
        [None],
        ["error"],
    ]


@pytest.mark.slow
def test_nested_attacks_share_the_runs_without_traitors():
    nested = {"traitors > 0": {"conduct": "byzantine"}}
    table = accord.sweep(
        "averaging", network="complete(n=5)", traitors=[0, 1], nested=nested, max_steps=20
    ).tolerance()
    assert table["tolerated"].tolist() == [0]
    assert "not in all combinations" not in read_text(table)


@pytest.mark.slow
def test_the_note_admits_gaps():
    text = read_text(
        sweep(
            network="complete(n=4)", traitors=range(3), where="traitors < 2 or conduct == 'silent'"
        ).tolerance()
    )
    assert "not in all combinations" in text


@pytest.mark.slow
def test_shares_become_numbers_of_traitors():
    networks = accord.named({"Small": "complete(n=4)", "Large": "complete(n=8)"})
    table = sweep(network=networks, traitor_share=[0, 0.25, 0.5]).tolerance()
    assert read_columns(table, "network", "tolerated", "fails_at") == [["Small", "Large"], [1, 2], [2, 4]]


@pytest.mark.parametrize(
    ("model", "factors"),
    [
        ("market", {"traitors": [0, 1]}),
        ("generals", {}),
        ("generals", {"traitors": [0, 1], "conduct": "honest"}),
    ],
)
def test_a_sweep_without_attacks_is_refused(model, factors):
    with pytest.raises(accord.InputError, match=r"tolerance\(\) needs") as refusal:
        accord.sweep(model, factors, max_steps=1).tolerance()
    assert "subclass" not in str(refusal.value)


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("command", "has_table"),
    [
        ("sweep generals traitors=0..2 conduct=byzantine", True),
        ("run mine.toml", True),
        ("sweep generals traitors=1 conduct=byzantine", False),
        ("sweep generals traitors=0..2 conduct=silent,colluding,forging,random", False),
    ],
)
@pytest.mark.usefixtures("blank_figures")
def test_the_shell_and_the_summary_lead_to_the_table(command, has_table, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    study = 'question = "How many?"\nmodel = "generals"\n[factors]\ntraitors = "0..2"\nconduct = "byzantine"'
    (tmp_path / "mine.toml").write_text(study)
    with pytest.raises(SystemExit) as ending:
        main([*command.split(), "--out", "out"])
    assert not ending.value.code
    assert ("fails_at" in capsys.readouterr().out) == has_table
    assert ("result.tolerance()" in repr(accord.resume("out").summary())) == has_table


def test_a_setting_without_traitors_keeps_its_row():
    settings = {"network": "complete(n=4)", "f": [0, 1], "traitors": [0, 1]}
    typed = {"conduct": "silent", "placement": "last", "initial": "bits"}
    table = accord.sweep("generals", settings | typed, where="traitors <= f").tolerance()
    assert read_columns(table, "f", "tolerated") == [[0, 1], [0, 1]]
    assert "Tried 0 to 1 traitors (silent) with 1 replicate, but not in all combinations;" in read_text(table)


def test_the_texts_of_brackets():
    ends = [(0, None), (None, None), (0, 1), (3, 4), (2, 7)]
    assert [str(Bracket(*pair)) for pair in ends] == ["only 0 tried", "", "0", "3", "2 to 6"]


def test_a_test_fails_before_another_at_a_number_that_the_other_passed():
    assert [Bracket(1, 2).fails_before(Bracket(n)) for n in (None, 1, 2, 3)] == [False, False, True, True]
    assert not Bracket(1).fails_before(Bracket(3))


@pytest.mark.parametrize(
    ("counts", "text"),
    [
        ([1, 1], "1 run"),
        ([3, 1, 2], "1 to 3 runs"),
        ([0, 1, 9], "0, 1 and 9 runs"),
        (range(0, 18, 2), "0, 2, 4, 6, 8, 10, 12, 14 and 16 runs"),
        (range(0, 20, 2), "0, 2, 4, 6, 8, 10, 12, 14, ... and 18 runs"),
    ],
)
def test_only_consecutive_counts_become_a_range(counts, text):
    assert notes._format_counts(counts, "run") == text


def test_levels_are_printed_without_rounding_errors():
    assert list(map(_format_level, [None, 0.1 + 0.2, "ring"])) == ["none", "0.3", "ring"]


@pytest.mark.parametrize("replicates", [1, 9, 10])
def test_advice_on_replicates(replicates):
    result = accord.sweep(
        "generals", traitors=1, placement="last", conduct="silent", replicates=replicates, seed=1
    )
    assert ("With so few runs" in read_text(result.tolerance(stored_only=True))) == (replicates < 10)


@pytest.mark.parametrize(("traitors", "count"), [(0, 1), (1, 0)])
def test_an_attack_without_traitors_was_not_tried(traitors, count):
    scenario = models["generals"].Scenario
    runs = pd.DataFrame({"conduct": [*scenario.standard_attacks, "crash"], "traitors": 2})
    runs.loc[0, "traitors"] = traitors
    advice = list(map(str, advise_further_trials(scenario, runs, [])))
    assert advice == ['Not all standard attacks were tried; use conduct="byzantine".'] * count


@pytest.mark.parametrize("passed", [1, 2, 3])
def test_the_sender_matters_only_at_the_tolerated_number(passed):
    runs = pd.DataFrame(
        {"model": "treaty", "traitors": [1, 2, 3], "proposer": ["honest", "traitor", "honest"]}
    )
    row = Row({}, runs, None, Bracket(passed), Bracket(), Bracket())
    assert _passed_only_with_faulty_sender(row) == (passed == 2)


@pytest.mark.parametrize(
    ("reasons", "ending"),
    [("aab", "a; b."), ("abc", "a; b; c."), ("abcd", "a; b; c; see runs.uncovered for the others.")],
)
def test_up_to_three_reasons_for_a_missing_proof_are_given(quorums, quorum_row, reasons, ending):
    rows = []
    for reason in reasons:
        runs = quorum_row.runs.head(5).assign(traitors=[1, 3, 2, 2, 2], uncovered=["x", "y", "", reason, "z"])
        rows.append(quorum_row._replace(runs=runs, proven=Bracket(1, 2)))
    _, note = notes.write_notes(notes.Trials(models["generals"], quorums, rows), None)
    assert note == f"Some settings passed outside the proven bounds: {ending}"


@pytest.mark.parametrize(
    ("failure", "beginnings"),
    [("error", []), ("limit", ["limit:"]), ("unfinished", ["Runs"]), ("validity", [])],
)
def test_notes_on_a_failure_within_the_proven_bounds(quorums, quorum_row, failure, beginnings):
    row = quorum_row._replace(tolerated=Bracket(0, 1), failure=failure)
    _, *others = notes.write_notes(notes.Trials(models["generals"], quorums, [row]), None)
    assert [note.split()[0] for note in others] == beginnings


@pytest.mark.parametrize(
    ("tried", "missing", "expected"), [([1, 2], 0, False), ([1, 2], 1, True), ([2], 0, True), ([], 0, True)]
)
def test_each_row_must_have_tried_each_number(tried, missing, expected):
    result = SimpleNamespace(counts={"missing": missing}, runs=pd.DataFrame({"traitors": [0, 1, 2]}))
    row = SimpleNamespace(attacks=pd.Series("silent", index=tried))
    assert notes._lacks_combinations(notes.Trials(models["generals"], result, [row]), []) == expected


def test_the_notes_are_wrapped_and_belong_only_to_the_original_numbers(quorums):
    table = quorums.tolerance()
    assert (
        "Tried 0 to 5 traitors (silent, colluding, forging, random) with 4 replicates; this is no proof."
        in read_text(table)
    )
    assert "conduct" not in table.columns
    lines = ["a" * 98 + " b", "c" * 99, "d", "e" * 120, "f" * 90, "small-world"]
    table._form = table._form._replace(notes=[" ".join(lines)], assumptions="", cautions=["Caution: ice"])
    assert repr(table).splitlines()[4:] == [*lines, "", "Caution: ice"]
    assert "tried" in repr(table.tail(1))
    for changed in (
        table.head(0),
        table.assign(extra=1),
        table.set_axis([0, 1, 7]),
        table.rename_axis("row"),
    ):
        assert repr(changed) == repr(pd.DataFrame(changed))
        assert changed._repr_html_() == pd.DataFrame(changed)._repr_html_()
    with pd.option_context("display.notebook_repr_html", False):
        assert table._repr_html_() is None


@pytest.mark.slow
def test_a_class_with_the_name_of_a_built_in_protocol_has_no_proof():
    class Bracha(accord.Server):
        def step(self):
            self.decide(min((mail.value for mail in self.inbox), default=0))

    with warnings.catch_warnings(action="ignore"):
        result = sweep(protocol=Bracha, network="complete(n=4)", traitors=1, conduct="silent", replicates=1)
    assert "proven" not in read_printed_row(result.tolerance())
