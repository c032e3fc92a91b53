"""Numbers in users' tables: a point or a comma separates decimals, and the other sign can separate thousands.

Most numbers have only one reading: 0,5 is 0.5, and 1,234,567 and 1,234.5 have commas between thousands. However, 1,500
can be 1.5 or 1500. The other numbers of the column then decide. If they do not, accord refuses the number. Blanks and
apostrophes can also separate thousands, as in 1 234,5 and 1'234.5. A percentage is a share: 15 % is 0.15. The numbers
of a column can have one currency sign, as in $40 or 40 €.
"""

import math
import re
from collections.abc import Iterable
from decimal import Decimal
from typing import Final

__all__ = [
    "currency_of",
    "decimal_signs",
    "has_two_readings",
    "is_amount",
    "is_error",
    "is_missing",
    "is_number",
    "number_in",
    "reason_against_comma",
    "with_points",
]

_EXPONENT: Final = r"(?:[eE][-+]?[0-9]{1,4})?"
_NUMBER: Final = re.compile(rf"\s*[-+]?(?:[0-9]+(?:[.,][0-9]*)?|[.,][0-9]+){_EXPONENT}\s*")
_FORM: Final = r"[-+]?(?=[.,]?[0-9])(?:[0-9]*|[1-9][0-9]{{0,2}}(?:{0}[0-9]{{3}})+)(?:{1}[0-9]*)?"
_FORMS: Final = {
    ".": re.compile(_FORM.format(",", r"\.") + _EXPONENT),
    ",": re.compile(_FORM.format(r"\.", ",") + _EXPONENT),
}
"""The form of a number with a decimal point, and that of a number with a decimal comma."""

_GROUPS: Final = re.compile(r"[-+]?[1-9][0-9]{0,2}(?:[\s'\u2019][0-9]{3})+(?![0-9])")
_CURRENCY: Final = r"[$£¥\u20a0-\u20c0]"
_MONEY: Final = re.compile(rf"([-+]?)({_CURRENCY})\s*([-+.,0-9].*)|(.*[0-9])\s*({_CURRENCY})")
_MISSING: Final = frozenset(("", "na", "n/a", "#n/a", "nan", "<na>", "null", "."))


def with_points(texts: Iterable[str], *, money: bool = True) -> list[str]:
    """Return the numbers of a column as Python writes them: with decimal points, and with no other signs.

    A number such as 1,500 does not change if the column does not show which sign separates the decimals. Other texts
    also stay. Amounts of money stay if the column has several currencies, or if `money` is false.

    >>> with_points(["1,5", "1,500"]), with_points(["1,500", "1,234,567"]), with_points(["1,500", "20"])
    (['1.5', '1.500'], ['1500', '1234567'], ['1,500', '20'])
    >>> with_points(["12,5 %", "1 200", "room 1 200"])
    ['0.125', '1200', 'room 1 200']
    """
    texts = list(texts)
    parts = {text: _parts(text) for text in set(texts) if not text.isdecimal()}
    decisive = {signs for _, signs, _ in parts.values() if len(signs) == 1}
    usual = decisive.pop() if len(decisive) == 1 else ""
    currencies = {text: currency for text in parts if (currency := currency_of(text))}
    kept = currencies if not money or len({*currencies.values()}) > 1 else {}
    read = {}
    for text, (digits, signs, is_percentage) in parts.items():
        # Few prices have three decimals.
        is_doubtful = "," in digits or ("." in digits and text in currencies)
        sign = signs if len(signs) < 2 else usual or ("" if is_doubtful else ".")
        if sign and text not in kept:
            number = digits.replace(".,".replace(sign, ""), "").replace(sign, ".")
            read[text] = str(Decimal(number).scaleb(-2)) if is_percentage else number
    return [read.get(text, text) for text in texts]


def number_in(text: str) -> float | None:
    """Return the value of one text; None if it is not a number, or if its comma has two readings.

    >>> number_in("65 %"), number_in("1,5"), number_in("1,500"), number_in("many")
    (0.65, 1.5, None, None)
    """
    (number,) = with_points([text])
    is_plain = is_amount(text) and not currency_of(text)
    return float(number) if is_plain and "," not in number and math.isfinite(float(number)) else None


def is_number(text: str) -> bool:
    """Return whether a text is a plain number, with a decimal point or a decimal comma."""
    return _NUMBER.fullmatch(text) is not None


def is_amount(text: str) -> bool:
    """Return whether a text is a number in one of the usual forms, which include thousands, percentages and money."""
    return bool(_parts(text)[1])


def currency_of(text: str) -> str:
    """Return the currency sign of an amount of money; empty for other texts."""
    found = _MONEY.fullmatch(text.strip().replace("\N{MINUS SIGN}", "-"))
    return found[2] or found[5] if found and is_amount(text) else ""


def decimal_signs(text: str) -> str:
    """Return the signs that can separate the decimals of a number; empty for other texts.

    >>> decimal_signs("0,531"), decimal_signs("1.250"), decimal_signs("1,234,567")
    (',', '.,', '.')
    """
    return _parts(text)[1]


def is_error(entry: object) -> bool:
    """Return whether an entry is the error of a formula, such as #REF!. #N/A stands for a missing entry."""
    return isinstance(entry, str) and entry[:1] == "#" and bool(re.fullmatch(r"#[A-Z/0]+!|#NAME\?", entry))


def is_missing(text: str) -> bool:
    """Return whether a text stands for a missing number, as R, pandas, Excel, SQL or Stata write it."""
    return text.strip().lower() in _MISSING


def has_two_readings(text: str) -> bool:
    """Return whether the point or the comma of a number can separate decimals or thousands.

    >>> has_two_readings("12.000"), has_two_readings("0.125"), has_two_readings("12")
    (True, False, False)
    """
    digits, signs, _ = _parts(text)
    return len(signs) == 2 and ("," in digits or "." in digits)


def reason_against_comma(text: str) -> str:
    """Return why `with_points` did not change a number with two readings, and the fix; empty for other texts."""
    if "." in text and currency_of(text) and has_two_readings(text):
        return f"the point in {text.strip():.40} can separate decimals or thousands; write only the number"
    if "," not in text or not has_two_readings(text):
        return ""
    return f"the comma in {text.strip():.40} can separate decimals or thousands; write the number without a comma"


def _parts(text: str) -> tuple[str, str, bool]:
    """Return a number without blanks, the signs that can separate its decimals, and whether it is a percentage.

    There are no such signs if the text is not a number.
    """
    digits = text.strip().replace("\N{MINUS SIGN}", "-")
    is_percentage = digits.endswith("%")
    digits = digits.removesuffix("%").rstrip()
    if not is_percentage and (found := _MONEY.fullmatch(digits)):
        digits = found[4] or found[1] + found[3]
    if groups := _GROUPS.match(digits):
        rest = digits[groups.end() :]
        digits = re.sub(r"[\s'\u2019]", "", groups[0]) + rest
    return digits, "".join(sign for sign, form in _FORMS.items() if form.fullmatch(digits)), is_percentage
