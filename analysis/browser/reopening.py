"""Reopening: find the address that repeats a stored run, and check that the new run would be the same."""

import json
import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ...core.errors import InputError
from ...core.parameters import Parameters, is_of_accord
from ...core.shell import format_shell_command
from ...core.side_effects import guard_repeat
from ...experiments.designs.factors import build_part
from ...experiments.designs.level_forms import level_to_label
from ...experiments.folders.identities import common, difference
from ...experiments.folders.manifest_keys import Manifest
from ...experiments.folders.restored_levels import keep_known_parameters, read_former_settings
from ...experiments.maintenance.stored_networks import StoredNetworks
from ...experiments.replays.replaying import warn_of_changed_builders
from ...experiments.result import Result
from ...experiments.storage.manifest import get_stored_files
from ...experiments.stored_code.class_labels import rename_content, rename_label
from ...experiments.stored_code.class_loading import ClassLoader
from ...experiments.stored_code.given_classes import read_given_classes, select_classes
from ...experiments.stored_code.stored_files import StoredFiles
from ...experiments.user_code.built_parts import find_builders
from ...experiments.user_code.loading import get_model_address
from ...experiments.user_code.origins import (
    LOADED,
    VALUE,
    describe_differing_versions,
    list_changed_names,
    list_edited_user_code_names,
)
from ...experiments.user_code.own_parts import import_trusted_parts, select_named_parts
from ...experiments.user_code.provenance import fingerprint_accord_code, read_package_versions
from ...experiments.user_code.read_values import ReadValues
from ...models.agreement import AgreementModel
from ...models.scenario import Scenario
from .address import Address
from .game import has_person, recorded_moves

__all__ = ["changed_since", "kind_of", "reopened"]


def reopened(result: Result, run: int, models: Mapping[str, type[AgreementModel]]) -> Address:
    """Return the address that repeats a run of a sweep exactly.

    If a file that the run read has changed, the address names its copy in the results folder. Raises InputError if the
    model of the run is not among `models`, if an address cannot express the scenario, or if a new run would differ from
    the recorded run.
    """
    model_name = kind_of(result, models)
    model_class = models[model_name]
    result._follow_model(model_class)
    # A point is one combination of the factors' levels. Its replicates have consecutive run numbers.
    point, replicate = divmod(int(run), result.replicates)
    files = get_stored_files(result.folder, result.manifest)
    try:
        labels, contents = _read_point(result, point)
        settings = keep_known_parameters(model_class, labels) | read_former_settings(result.manifest, point)
        scenario = _build_scenario(model_class, files.replace_changed_files_by_copies(settings))

        # If the folder has stored the network of the run, the scenario must still build the same one.
        networks = StoredNetworks(result.folder, result.manifest, result._layout, lambda _: scenario)
        networks.require_same(int(run))
        # An obstacle is a reason why a new run would differ from the recorded one. It is empty if there is none.
        obstacle = _describe_difference(result, contents, model_class, scenario, files)
        warn_of_changed_builders(result.manifest, find_builders(scenario))

        seed = int(result._layout.design.derive_point_seeds(point, result._layout.seed))
        # If the sweep has a list of seeds, each replicate is the first run of its own seed.
        listed_seeds = result.manifest["plan"].get("listed_seeds")
        if listed_seeds:
            seed = listed_seeds[replicate]
            replicate = 0
            scenario = scenario.but(model_seed=seed)
        address = Address.of(model_name, scenario, seed, replicate)

        if not obstacle:
            scenario_of_address = Address.read(str(address)).scenario(model_class)
            if str(scenario_of_address) != str(scenario):
                obstacle = "an address cannot express all of its settings"
        if not obstacle and has_person(scenario):  # the address of a game also needs the person's moves
            repeat, _ = result._prepare_repetition(run, model_class)
            with guard_repeat(model_class, scenario):
                address = replace(address, moves=recorded_moves(repeat))
    except InputError as error:
        raise InputError(f"run {run} cannot be opened from its results folder: {error}") from None
    if obstacle:
        raise InputError(f"run {run} cannot be opened, because it would differ from the sweep: {obstacle}")
    return address


def _build_scenario(model_class: type[AgreementModel], settings: dict[str, Any]) -> Scenario:
    # A factor such as `protocol.k` cannot change a text with joined parts, so such a part is built first.
    parts_with_varied_parameters = {factor.partition(".")[0] for factor in settings if "." in factor}
    for part in parts_with_varied_parameters & settings.keys():
        field = model_class.Scenario.model_fields.get(part)
        if field is not None:
            settings[part] = build_part(field, settings[part])
    return model_class.Scenario(**settings)


def _read_point(result: Result, point: int) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the labels and the contents of a point's levels, both by factor.

    A label is a level as a scenario accepts it, such as "ring(n=9)". Its content is the JSON form that the folder has
    recorded. In both, a user's class gets a name by which it can be imported, such as "mine.py:Cautious".

    This imports the classes that the point needs, if the user has named their files or has run them before.
    """
    design = result._layout.design
    contents = dict(result.recorded_levels(point))
    import_trusted_parts(select_named_parts(result.manifest.get("parts", {}), contents), result.folder)
    loader = ClassLoader(result.manifest, result.folder)

    labels = {}
    for factor, (level_index,) in design.find_level_indices([point]).items():
        label = loader.restore_level(factor, level_index)
        for own_class in select_classes(loader.classes, factor, level_index):
            name = loader.import_by_address(own_class)
            text = level_to_label(label) if isinstance(label, Mapping) else label
            label = rename_label(text, contents[factor], own_class, name)
            contents[factor] = rename_content(contents[factor], {own_class.label: name})
        labels[factor] = label
    return labels, contents


def _may_hide_own_class(manifest: Manifest, contents: Mapping[str, Any]) -> bool:
    """Return whether a level that looks built-in can really be a user's class with the same name.

    This concerns only older folders, whose manifest does not list the user's classes.
    """
    # `code` has fingerprints of the code that computed the runs. Its entry "model" is empty without code of the user.
    code = manifest["identity"]["code"]
    if "classes" in manifest or not code["model"]:
        return False
    # A key that begins with LOADED names a definition in the user's code. Its last word can be the name of a class.
    definitions = [key.removeprefix(LOADED) for key in code if key.startswith(LOADED)]
    if not definitions:  # the earliest versions recorded no names
        return "parts" not in manifest
    defined_names = {definition.rpartition(".")[2] for definition in definitions}
    listed_names = {address.rpartition(":")[2] for address in manifest.get("parts", {})}
    unlisted_names = defined_names - listed_names

    # The levels name a class such as TrimmedMean as "trimmed-mean", so hyphens and capitals are ignored.
    level_names = re.findall(r'"name": "(\w+)"', json.dumps(contents).replace("-", ""))
    return any(name.lower() in level_names for name in unlisted_names if name[0].isupper())


def kind_of(result: Result, models: Mapping[str, type[AgreementModel]]) -> str:
    """Return the name of a result's model in `models`.

    The function never imports code that is named in the results folder. It raises InputError if the model is not in
    `models`.
    """
    model = str(result.manifest["plan"]["model"])
    # A built-in model has a plain name. A user's model has an address such as "mine.py:MyModel" or "module:MyModel".
    if ":" in model:
        user_model_name = _find_user_model(model, models)
        if user_model_name is not None:
            return user_model_name
    elif model in models:
        return model

    # The model is missing. If the folder has its class, the message names the address with which to serve it.
    for own_class in read_given_classes(result.manifest, result.folder):
        if own_class.form == "model":
            # `obstacle` says why the class cannot be imported by its address. The user must then fill in the file.
            model = f"FILE.py:{own_class.name}" if own_class.obstacle else own_class.address
    message = f"the runs are of the model {model}, which this site does not have"
    if ":" in model:
        command = format_shell_command("accord", "watch", model, "--results", result.folder)
        message += f"; if you trust its code, restart the server with: {command}"
    raise InputError(message)


def _find_user_model(address: str, models: Mapping[str, type[AgreementModel]]) -> str | None:
    """Return the name in `models` of the user's model with this address; None if it is missing."""
    for name, model_class in models.items():
        if get_model_address(model_class) == address:
            return name
    if ".py:" in address:
        return None

    # If the sweep was given the class itself, the address names no file. A user's class with the same name then
    # counts as this model, and `reopened` compares the code.
    _, _, class_name = address.rpartition(":")
    for name, model_class in models.items():
        if model_class.__qualname__ == class_name and not is_of_accord(model_class):
            return name
    return None


def changed_since(result: Result) -> str:
    """Return a text with the versions that computed the runs and the versions in use now; empty if they are equal."""
    this_session = {"versions": read_package_versions(), "code": {"accord": fingerprint_accord_code()}}
    *recorded, present = describe_differing_versions([*result.sessions, this_session])
    differing = dict.fromkeys(versions for versions in recorded if versions != present)
    return f"{'; '.join(differing)}, but this page uses {present}" if differing else ""


def _describe_difference(
    result: Result,
    contents: Mapping[str, Any],
    model_class: type[AgreementModel],
    scenario: Scenario,
    files: StoredFiles,
) -> str:
    """Return a text with the first difference between a recorded run and a new run of its scenario.

    The text is empty if there is no difference. This function does not compare versions of accord; `changed_since`
    does.
    """
    identity = result.manifest["identity"]
    if is_of_accord(model_class) and _may_hide_own_class(result.manifest, contents):
        return "its scenario may contain an object of your own class; run your script again to add its code"

    parts = [getattr(scenario, factor.partition(".")[0], None) for factor in contents]
    # The user's code, and the values that it reads, are compared between the sweep and the present.
    recorded_and_present = [identity, {"code": ReadValues(model_class, parts).code}]
    edited = list_edited_user_code_names(recorded_and_present)
    if edited:
        return f"the code of the model has changed ({edited[0]})"
    changed_values = list_changed_names(recorded_and_present, VALUE)
    if changed_values:
        return f"{changed_values[0]} had another value, and your code reads it"

    for factor, level in contents.items():
        part = getattr(scenario, factor, None)
        # a factor such as `network.n` changes the network, which then differs from the recorded level
        has_varied_parameter = any(name.startswith(f"{factor}.") for name in result.factors)
        if isinstance(part, Parameters) and isinstance(level, Mapping) and not has_varied_parameter:
            as_stored = json.loads(json.dumps(part.canonical()))  # JSON turns tuples into lists, for example
            present_level = files.restore_original_paths(as_stored)
            # `common` drops a parameter that only one side has, if it has its default value.
            changed = difference(common(level, present_level), common(present_level, level), factor)
            if changed:
                return changed
    return ""
