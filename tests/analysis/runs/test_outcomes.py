import accord
from accord.analysis.runs.outcomes import list_numeric_outcomes, list_properties


def test_outcomes_are_neither_factors_nor_numbers_of_runs() -> None:
    result = accord.sweep("averaging", {"network": "petersen", "traitors": [0, 1]}, progress=False)
    assert list_properties(result) == ["agreement", "validity", "average", "termination"]
    found = list_numeric_outcomes(result)
    assert found[-1] == "steps"
    assert not {"run", "seed", "replicate", "traitors", "agreement_step", "traitor_nodes"} & {*found}
