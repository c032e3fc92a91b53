from accord.analysis.browser.error_messages import message_of
from accord.core.errors import InputError, UnknownNameError


def test_other_errors_begin_with_their_type() -> None:
    assert message_of(InputError("n=2: use more")) == "n=2: use more"
    assert message_of(UnknownNameError("rule", "mediam", ["median"])).startswith(
        "unknown rule 'mediam'; did you mean"
    )
    assert message_of(ZeroDivisionError("by nothing")) == "ZeroDivisionError: by nothing"
