"""Old ways to compose records. The expected values come from the released commits."""

import mesa


def test_many_records_are_composed_at_once(old):
    models = [old("models").Averaging(network=f"path(n={n})", max_steps=n, rng=1) for n in (3, 4)]
    for model in models:
        model.run()
    outcomes = {name: [model.outcome()[name] for model in models] for name in models[0].outcome()}
    judged = [model.judge() for model in models]
    records = type(models[0]).compose_many(judged, [3, 4], outcomes, iter([{"step": [5]}, {"step": [6]}]))
    found = [
        (record.run["steps"], record.run["nodes"], record.run["validity"], record.steps) for record in records
    ]
    assert found == [(3, 3, "held", {"step": [5]}), (4, 4, "held", {"step": [6]})]


def test_a_function_names_the_columns_of_reporters(old):
    collected, model = old("models.mesa_model.collected").Collected, mesa.Model()
    model.datacollector = mesa.DataCollector({"wealth": lambda _: 7})
    model.datacollector.collect(model)
    assert collected(model, None, str.upper).last() == {"WEALTH": 7}
    assert collected(model, None, column=str.title).last() == {"Wealth": 7}
