"""The study of the impossibility of deterministic consensus: each protocol fails in its own way."""

import accord
from accord.experiments.studies import studies


def test_each_protocol_fails_as_expected(small) -> None:
    result = small("flp")
    runs = result.runs
    assert set(runs["status"]) == {"ok"}
    split = (runs["agreement"] == "violated").groupby(runs["protocol"]).any()
    assert split.to_dict() == {protocol: protocol == "minimum(missing=1)" for protocol in split.index}
    crashed = runs[runs["traitors"] == 1]
    blocked = (crashed["ended"] == "blocked").groupby(crashed["protocol"]).any()
    assert blocked.to_dict() == {protocol: protocol == "minimum" for protocol in blocked.index}
    assert set(runs.loc[runs["protocol"].isin(["ben-or", "paxos", "flood-set"]), "termination"]) == {"held"}


def test_the_figure_separates_safety_from_liveness(small) -> None:
    result = small("flp").select(protocol=["minimum", "minimum(missing=1)"])
    without_crash, with_crash = result.plot(figure="safety-liveness").axes
    safe, decided = (line.get_xdata().tolist() for line in without_crash.lines)
    assert safe[0] == 1 > safe[1]  # only the worse scheduler splits the parties
    assert decided == [1, 1]
    assert with_crash.lines[1].get_xdata().tolist() == [0, 1]
    assert [text.get_text() for text in with_crash.texts] == ["Safe: 10 untested"]


def test_the_answer_names_a_call_that_finds_the_endless_run() -> None:
    explanation, call, _ = studies["flp"].answer.text.split("`")
    assert "schedulers keep delays bounded" in explanation
    assert eval(call, {"accord": accord})["termination"].result == "infinite run"
