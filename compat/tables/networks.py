"""The released names of the package `models.networks`."""

from inspect import isclass

from ..entries import Alias, Arguments, Entry, Wrapper

NAMES: dict[str, dict[str, Entry]] = {
    "models.networks.built": {
        "check_traitors": Alias("check_enough_honest_parties"),
        "build_undirected": Alias("build_undirected_network"),
    },
    "models.networks.conversions": {
        "from_adjacency": Arguments(
            "kind",
            "networks:convert_to_network",
            "accord.models.Network.from_adjacency",
            old_value=(0, isclass),
        ),
        "from_networkx": Arguments(
            "kind",
            "networks:convert_to_network",
            "accord.models.Network.from_networkx",
            old_value=(0, isclass),
        ),
        "to_networkx": Wrapper("networks:to_networkx", "Network.to_networkx(ids=True)"),
    },
    "models.networks.files": {
        "of_named_edges": Wrapper(
            "networks:of_named_edges", "accord.models.networks.formats.data_frames.of_frame"
        ),
    },
    "models.networks.formats.header": {
        "list_of_nodes": Wrapper(
            "networks:list_of_nodes", "accord.core.errors.InputError with your own message"
        ),
    },
    "models.networks.formats.matrix": {"read_archive": Alias("read"), "read_array": Alias("read")},
    "models.networks.formats.neighbours": {
        "are_in": Wrapper("networks:are_in", "columns_of"),
        "names": Alias("models.networks.formats.columns:texts"),
        "of_rows": Wrapper("networks:of_rows", "edges_to"),
    },
    "models.networks.formats.table": {
        "matrix": Alias("models.networks.formats.text_matrix:matrix_in_text"),
        "of_frame": Alias("models.networks.formats.data_frames:of_frame"),
    },
    "models.networks.stored": {
        "is_intact": Alias("is_network_file_intact"),
        "contents": Alias("serialise_networks"),
        "keep": Alias("remember_network"),
    },
    "models.networks.topologies._base": {"Topology.reading_notes": Alias("list_notes_on_inputs")},
    "models.spreadsheets.sheet": {
        "Sheet.tidied": Wrapper("networks:tidied", "accord.models.spreadsheets.tidying.tidy_sheet"),
        "Sheet": Arguments(
            "rows",
            "networks:init_sheet",
            "Sheet(file, text, comments, separator)",
            old_value=(5, lambda rows: isinstance(rows, list)),
        ),
    },
}
