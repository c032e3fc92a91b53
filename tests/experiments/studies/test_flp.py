"""The study of the impossibility of deterministic consensus: each protocol fails in its own way."""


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
