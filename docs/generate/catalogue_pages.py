"""The pages of the catalogues. They have what `accord show NAME` prints."""

from collections.abc import Iterator
from typing import Any

from accord.analysis.reports.catalogue_entries import (
    KINDS,
    MODEL_SPECIFIC_KINDS,
    list_accepting_models,
    load_catalogue,
)
from accord.analysis.reports.entry_texts import define_headlines, explain_entry
from accord.core.fields import explained
from accord.core.name_search import summary

from .comparison_page import write_comparison
from .docstrings import inline, markdown, table

__all__ = ["catalogue_pages", "parameter_table"]

_PLURALS = {kind: f"{kind}s" for kind in KINDS if kind != "study"}
_PLURALS |= {"weights": "weights", "data": "data", "loss": "losses", "recovery": "recoveries"}
_USES = {
    "measure": '\n\n`accord.analysis.measures.measures["NAME"].of(result)` gives the table of a measure.',
    "figure": '\n\n`result.plot(figure="NAME")` draws a figure.',
}
_INTRODUCTION = """# Catalogues

You choose models and their parts by name, with optional parameters: `conduct="bluff(share=0.3)"`. These pages describe
each name, as `accord show NAME` does. `make generate` writes them. The studies have a [gallery](results.md).
"""


def catalogue_pages() -> dict[str, str]:
    """Return the index, the comparison of the models and the page of each kind as Markdown, by file name."""
    index, pages = [_INTRODUCTION], {}
    for kind, plural in _PLURALS.items():
        entries, file = load_catalogue(kind), f"catalogue/{plural}.md"
        index.append(f"- [{plural.capitalize()}]({file}): {', '.join(f'`{name}`' for name in entries)}")
        links = [f"- [{name}](#{name}): {inline(summary(entries.modules, name))}" for name in entries]
        blocks = [block for name in entries for block in _entry(kind, name) if block]
        pages[file] = (
            "\n\n".join([f"# Catalogue of {plural}{_USES.get(kind, '')}", "\n".join(links), *blocks]) + "\n"
        )
    return {"catalogue.md": "\n".join(index) + "\n", "models-compared.md": write_comparison(), **pages}


def _entry(kind: str, name: str) -> Iterator[str]:
    """Yield the blocks of the section on an entry."""
    entry = load_catalogue(kind)[name]
    yield f"## {name}"
    # a measure has a second docstring, which `explain` adds
    docstring = load_catalogue(kind).file(name).__doc__ or ""
    yield markdown("\n".join([*explain_entry(kind, name)][2:]) if kind == "measure" else docstring)
    if kind in MODEL_SPECIFIC_KINDS:
        yield "**Models.** " + ", ".join(
            f"[{model}](models.md#{model})" for model in list_accepting_models(kind, name)
        )
    yield parameter_table(getattr(entry, "Scenario", entry))
    if properties := getattr(entry, "properties", ()):
        rows = [(f"`{judged.name}`", judged.kind.value, inline(judged.meaning)) for judged in properties]
        yield table("Property in the verdict, Kind, Meaning", rows)
    if kind == "model":
        headlines = [(f"`{result}`", inline(meaning)) for result, meaning in define_headlines(entry).items()]
        yield table("Headline result, Meaning", headlines)
        yield f"The results have [these columns](../columns/{name}.md)."


def parameter_table(owner: Any) -> str:
    """Return the table of the parameters of a class, if it has any. Each meaning ends with the allowed values."""
    rows = []
    for name, form, meaning in explained(getattr(owner, "model_fields", {})):
        allowed, _, default = form.removesuffix(", required").partition(", default ")
        if choices := getattr(owner, "choices", lambda _: ())(name):
            kinds = [kind for kind in _PLURALS if {*choices} - {"none"} <= {*load_catalogue(kind)}]
            kind = name if name in kinds else next(iter(kinds), "")
            allowed = ", ".join(f"`{choice}`" for choice in choices)
            allowed = f"one of these [{_PLURALS[kind]}]({_PLURALS[kind]}.md): {allowed}" if kind else allowed
        shown = "required" if form.endswith(", required") else f"`{default or repr('')}`"
        rows.append((f"`{name}`", shown, f"{inline(meaning)} ({inline(allowed)})"))
    return table("Parameter, Default, Meaning", rows) if rows else ""
