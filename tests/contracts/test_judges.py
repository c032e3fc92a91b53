"""What holds for the judge of every subject: it has the same form."""

from importlib import import_module
from inspect import signature, unwrap
from pathlib import Path
from typing import Any

import accord
import pytest
from accord.models.verdict import Property

pytestmark = pytest.mark.quick

ROOT = Path(accord.__file__).resolve().parent


@pytest.fixture(params=sorted((ROOT / "models").rglob("judge.py")), ids=lambda file: file.parent.name)
def judge(request: pytest.FixtureRequest) -> Any:
    """Return the module of a judge."""
    return import_module(".".join(("accord", *request.param.relative_to(ROOT).with_suffix("").parts)))


def test_it_judges_properties_by_an_account(judge: Any) -> None:
    assert all(isinstance(each, Property) for each in judge.PROPERTIES)
    assert {name: each.annotation for name, each in signature(unwrap(judge.judge)).parameters.items()} == {
        "account": judge.Account
    }
    assert judge.Account.__dataclass_params__.frozen
