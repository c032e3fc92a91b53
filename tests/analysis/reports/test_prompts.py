import accord
from accord.agents.language.scripted import scripted_server
from accord.analysis.reports.prompts import describe_prompts


def test_results_without_answers_have_no_section_of_prompts() -> None:
    assert not list(describe_prompts(accord.sweep("negotiation", {"deadline": 2}, progress=False)))


def test_the_answer_to_the_test_request_belongs_to_the_chosen_set() -> None:
    with scripted_server():
        result = accord.sweep("negotiation", {"tactic": "language-model(model=scripted)", "deadline": 4})
    assert [line for line in describe_prompts(result) if line.startswith("###")] == [
        "### Set `third`: negotiation"
    ]
