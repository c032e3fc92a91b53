import pytest
from accord.models.networks.formats import mentions


@pytest.mark.parametrize("loose", [0, 3, 100])
def test_packed_and_loose_ids_get_the_same_numbers(monkeypatch: pytest.MonkeyPatch, loose: int) -> None:
    monkeypatch.setattr(mentions, "_LOOSE", loose)
    keys = ["é", "", "a\0b", "é", "\ud800", "a", "", "\ud800", "a\0c", "a"]
    found = mentions.Mentions()
    for pair in zip(keys[::2], keys[1::2], strict=True):
        found.extend(pair)
    assert [found[place] for place in range(len(found))] == keys
    assert found.numbered().tolist() == [0, 1, 2, 0, 3, 4, 1, 3, 5, 4]
