"""Old methods of a briefing."""


def test_rules_and_situation_are_the_first_facts(old):
    class Mine(old("agents.language.briefing").Briefing):
        def facts(self, party, *, is_first):
            return {"market": f"rules {party} {is_first}", "state": f"state {party} {is_first}"}

    assert (Mine().rules(3), Mine().situation(5)) == ("rules 3 True", "state 5 True")
