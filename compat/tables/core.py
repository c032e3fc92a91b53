"""The released names of the framework in `core`."""

from ..entries import Alias, Arguments, Entry, Keywords, Wrapper

_SEARCHES = "also_known_as", "listed_words", "named_like", "summary"

NAMES: dict[str, dict[str, Entry]] = {
    "core.by_party": {"parts_of": Alias("walk_named_parts")},
    "core.catalogue": {
        "resolve_labels": Alias("core.user_classes:resolve_labels"),
        "Catalogue.names": Wrapper("lookup:names", "tuple(catalogue)"),
        **{name: Alias(f"core.name_search:{name}") for name in _SEARCHES},
    },
    "core.cautions": {"collect_cautions": Keywords({"sentences": "cautions"})},
    "core.errors": {
        "Note": Alias("core.notes:Note"),
        "quoted": Alias("quote_value"),
        "shortened": Alias("shorten_text"),
    },
    "core.fields": {"entries": Alias("list_entry_names")},
    "core.fixes": {"format_part": Alias("core.typed_text:format_as_typed")},
    "core.name_search": {
        name: Arguments(
            "entries",
            "lookup:of_catalogue",
            f"{name} with catalogue.modules",
            old_value=(0, lambda entries: hasattr(entries, "modules")),
        )
        for name in _SEARCHES
    },
    "core.named_objects": {
        "is_library": Wrapper("libraries:is_library", "the negation of accord.core.code_owners.is_user_code")
    },
    "core.parameters": {
        "changed": Alias("list_changed_parameters"),
        "name_of": Alias("get_public_name"),
        "owner_of": Alias("get_name_for_errors"),
        "parse": Alias("core.text_form:parse_text_form"),
        "read": Alias("core.text_form:text_to_value"),
        "split": Alias("core.text_form:split_outside_brackets"),
    },
    "core.permissions": {"has_file": Alias("is_existing_permitted_file")},
}
