"""Foreign runs: a subfolder `added-runs` that belongs to another sweep, or to other code.

It remains if a user copies new results over an older folder. Only the manifests and the recorded checksums are
compared, so no code is imported. The subfolder of a sweep that has grown since is not foreign.
"""

from collections.abc import Iterator
from pathlib import Path

from ...core.errors import InputError
from ..folders.file_names import ADDED_RUNS, recorded_checksums, shard_files
from ..folders.identities import common, get_seed_argument, level_text
from ..folders.manifest_keys import Manifest
from ..folders.opened_files import find_contradicting_file
from ..storage.manifest import get_stored_files, read_manifest_and_layout
from ..storage.revisions import get_revision, has_other_revision
from ..user_code.origins import INPUT, VALUE, list_changed_names, list_edited_user_code_names

__all__ = ["describe_foreign_runs"]


def describe_foreign_runs(folder: Path, manifest: Manifest) -> str:
    """Return a phrase such as "runs of another seed"; empty if the added runs belong to the sweep in a folder."""
    try:
        added, _ = read_manifest_and_layout(folder / ADDED_RUNS)
    except InputError:
        return "runs without a readable manifest"
    difference = next(_find_differences(folder, manifest, added), "")
    return difference and f"runs of {difference}"


def _find_differences(folder: Path, own: Manifest, added: Manifest) -> Iterator[str]:
    identities = [own["identity"], added["identity"]]
    if "variants" not in added or own["identity"]["model"] != added["identity"]["model"]:
        yield "another sweep"
    if get_revision(own) != get_revision(added):
        yield "another revision"
    if not _have_same_seeds(own, added):
        yield "another seed"
    for factor in _find_differing_factors(folder, own, added):
        yield f"another setting of {factor}"

    for name in (*list_edited_user_code_names(identities), *list_changed_names(identities, VALUE, INPUT)):
        yield f"another version of {name}"
    if path := find_contradicting_file([folder, folder / ADDED_RUNS]):
        yield f"another version of the file {path}"

    # A copy replaces the manifest and the checksums, but leaves the shards that only the older subfolder had.
    files = {name for names in shard_files(folder / ADDED_RUNS).values() for name in names}
    if any(name.endswith(".parquet") for name in files - recorded_checksums(folder / ADDED_RUNS).keys()):
        yield "several searches"


def _have_same_seeds(own: Manifest, added: Manifest) -> bool:
    """Compare the seeds. Either list can be the longer one, as the search adds replicates, and a sweep can grow."""
    seeds = [get_seed_argument(manifest["identity"]) for manifest in (own, added)]
    if all(isinstance(seed, list) for seed in seeds):
        return all(first == second for first, second in zip(*seeds, strict=False))
    return bool(seeds[0] == seeds[1])


def _find_differing_factors(folder: Path, own: Manifest, added: Manifest) -> Iterator[str]:
    """Yield the factors with which the search began at points that the sweep lacks."""
    # in an archive, each folder has its own copies of the user's files
    own_levels = get_stored_files(folder, own).shown(own["identity"]["factors"])
    added_levels = get_stored_files(folder / ADDED_RUNS, added).shown(added["identity"]["factors"])
    point_count = added["plan"]["runs"] // added["plan"]["replicates"] - len(added["variants"]["of"])
    open_factors = _list_searched_factors(own, added)

    for factor in own_levels.keys() & added_levels.keys() - open_factors:
        known = {level_text(level): level for level in own_levels[factor]}
        for level in added_levels[factor][:point_count]:
            is_known = level_text(level) in known or any(_are_same(level, other) for other in known.values())
            if not is_known:
                yield factor

    if has_other_revision(own):  # former defaults look like factors
        return
    yield from own_levels.keys() - added_levels.keys()
    yield from own_levels.keys() & open_factors - {*own["plan"].get("control", ())}
    # these are defaults that the search holds fixed
    for factor in added_levels.keys() - own_levels.keys() - open_factors:
        if added["plan"]["factors"][factor] != [own["plan"]["settings"]["shared"].get(factor)]:
            yield factor


def _list_searched_factors(own: Manifest, added: Manifest) -> set[str]:
    """Return the factors for which the search has tried the standard levels."""
    if "factors" in added["variants"]:
        return set(added["variants"]["factors"])
    return {"conduct", "placement", "initial"} - own.get("wording", {}).keys()


def _are_same(level: object, other: object) -> bool:
    """Compare two recorded levels, of which one can come from a version with fewer parameters."""
    return level_text(common(level, other)) == level_text(common(other, level))
