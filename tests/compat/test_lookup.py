"""Old ways to list and to search a catalogue. The expected values come from the released commits."""


def test_searches_take_a_catalogue(old):
    lookup = old("agents.lookup")
    rules = old("agents.opinions.rules").rules
    assert list(lookup.also_known_as(rules, "degroot")) == ["linear"]
    assert list(lookup.named_like(entries=rules, text="W_MSR")) == ["w-msr"]
    assert "degroot" in lookup.listed_words(rules)
    assert lookup.summary(rules, name="median").startswith("Move to ")


def test_names_are_a_sorted_tuple(old):
    catalogue = old("agents.rules").rules
    assert catalogue.names == tuple(sorted(catalogue))
