"""Old names of the models of stores. The expected values come from the released commit."""

from accord.models.verdict import Judgement, Status


def test_a_subclass_judges_with_the_old_methods(old):
    class Mine(old("models").Registers):
        def foisted(self):
            return [*super().foisted(), old("agents.command").Command(3, 9, 0, 77)]

    model = Mine(network="complete(n=3)", protocol="abd", clients=2, commands=2, f=1, rng=2)
    model.run()
    assert model.history[-1].value == 77
    assert model.convened().work == old("models.cluster").Cluster.of(model.scenario, model.seed).work
    assert (model.promise.name, model.termination().status, model.termination().step) == ("ATOMIC", "held", 8)
    assert [model.in_rounds(Judgement(Status.VIOLATED, event)).step for event in (1, 20, 40)] == [0, 4, 8]
    assert old("models.store_model").TERMINATION.name == "termination"


def test_ledgers_are_judged(old):
    consistency, ledgers = old("models.consistency"), {0: "ab", 1: "acd"}
    lost = consistency.preserved({"a": 4, "x": 7, "d": 5}, ledgers)
    assert lost == Judgement(Status.VIOLATED, None, (7,), "acknowledged and in no ledger: 'x'")
    assert consistency.preserved({"d": 5}, ledgers) == Judgement(Status.HELD)
    assert consistency.same_order(ledgers).witnesses == (0, 1)


def test_a_store_knows_the_last_answer_to_a_client(old):
    commands = old("agents.command")
    store, _ = commands.Store().after(commands.Command(client=3, number=0, key=1, value=7))
    assert (store.answered(client=3), store.answered(client=4)) == ((0, 7), (-1, 0))
