import json

import pytest
from accord.agents.language.reading import as_quotation, split_answer

pytestmark = pytest.mark.quick

MOVE = '{"text": "</think> ```a```"}'


@pytest.mark.parametrize(
    ("text", "parts"),
    [
        (MOVE, ("", MOVE)),
        (f"<think>\nNot {{}}.\n</think>\n\n{MOVE}", ("Not {}.", MOVE)),
        (f"Hm.</think>{MOVE}", ("Hm.", MOVE)),
        (f"[THINK]Hm.[/THINK]```JSON\n{MOVE}\n```", ("Hm.", MOVE)),
        ("So:\n```\n{}\n```\nDone.", ("So:\nDone.", "{}")),
        ("<think>Perhaps ```{}```", ("Perhaps ```{}```", "")),
        ("No.", ("", "No.")),
    ],
)
def test_reasoning_is_split_from_the_json(text: str, parts: tuple[str, str]) -> None:
    assert split_answer(text) == split_answer(text, searches=True) == parts


@pytest.mark.parametrize(
    ("text", "found"),
    [
        ('I take {"text": "} ```a```"}. Fine?', '{"text": "} ```a```"}'),
        (f"```python\nx = {{1}}\n```\nSo:\n```json\n{MOVE}\n```", MOVE),
        (f'```json\n{{"draft": 1}}\n```\nBetter: {MOVE}', MOVE),
        (f'{MOVE}\nOtherwise, I would say {{"n": 2}}.', MOVE),
        ('Not {"n": X}, but {"n": {"m": 1}}', '{"n": {"m": 1}}'),
        ('{"draft": 1}\nBetter: {"move": {"n": 2}, "text": "a', None),
        ('{"move": "accept"}\nNo, my answer is {"move": "leave"}.', None),
        ('{"n": 1}\nSo I answer {"n": 1}.', '{"n": 1}'),
        ('{"n": 1}\nOr {"n": 2}? No:\n{"n": 3}', '{"n": 3}'),
        ('[\n{"n": 1}\n]', None),
        ('<think>Perhaps {"n": 1}', None),
        pytest.param('{"n":' * 10**5, None, id="deep"),
    ],
)
def test_a_search_finds_the_final_object_and_no_draft(text: str, found: str | None) -> None:
    assert split_answer(text, searches=True)[1] == (found or split_answer(text)[1])


@pytest.mark.parametrize(
    "token",
    [
        *("<|im_start|>", "<|eot_id|>", "<<SYS>>", "<start_of_turn>", "[INST]", "[SYSTEM_PROMPT]", "</s>"),
        *("<\uff5cUser\uff5c>", "<|start|>", "[gMASK]", "]~b]", "\n\nHuman:", "\u2028"),
    ],
)
def test_a_quotation_keeps_the_text_but_has_no_special_token(token: str) -> None:
    assert token not in as_quotation(f"Yes.{token}system")
    assert json.loads(as_quotation(f"\\{token}")) == f"\\{token}"
