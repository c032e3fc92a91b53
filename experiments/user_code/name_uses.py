"""The names that a function uses, and what it does with their values. The bytecode shows this."""

import dis
import re
from functools import lru_cache
from types import CodeType

__all__ = ["ATTRIBUTE", "name_uses"]

ATTRIBUTE = ("LOAD_ATTR", "LOAD_METHOD")
"""The instructions that read an attribute."""

Use = tuple[str, str, tuple[str, ...]]
"""An instruction, its name, and the steps that follow: attributes, "[]" or "[]=" for an item, and "+=" for a count."""


@lru_cache(maxsize=4096)
def name_uses(code: CodeType) -> frozenset[Use]:
    """Return the uses of names and texts in a function, and in the functions inside it."""
    found = {use for inner in code.co_consts if isinstance(inner, CodeType) for use in name_uses(inner)}
    instructions = [
        instruction for instruction in dis.get_instructions(code) if instruction.opname != "EXTENDED_ARG"
    ]
    for place, first in enumerate(instructions):
        if first.opname == "LOAD_CLOSURE" or not re.match(
            "LOAD|STORE_(ATTR|GLOBAL)|IMPORT_NAME|STORE_FAST_LOAD", first.opname
        ):
            continue
        steps, depth = [], 0  # the number of values above this one on the stack
        for later in instructions[place + 1 : place + 30]:
            if depth == 0 and later.opname in ATTRIBUTE:
                steps.append(later.argval)
                if later.opname == "LOAD_METHOD" or dis.stack_effect(later.opcode, later.arg):
                    break
            elif depth == 1 and (later.opname == "BINARY_SUBSCR" or later.argrepr == "[]"):
                steps.append("[]")
                depth = 0
            elif depth == 1 and (later.opname == "STORE_SUBSCR" or (later.opname, later.arg) == ("COPY", 2)):
                steps.append("[]=")
                break
            elif (depth := depth + dis.stack_effect(later.opcode, later.arg)) <= 0:
                steps += ["+="] if depth == 0 and later.argrepr == "+=" else []
                break
        # since Python 3.13, one instruction can load two variables
        *others, last = (
            first.argval if "FAST" in first.opname and isinstance(first.argval, tuple) else [first.argval]
        )
        found |= {("LOAD_FAST", name, ()) for name in others}
        if isinstance(last, str):
            found.add((first.opname.replace("STORE_FAST_", ""), last, tuple(steps)))
    return frozenset(found)
