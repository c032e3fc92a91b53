"""The released names of the layer `experiments`."""

from collections.abc import Mapping

from ..entries import Alias, Arguments, Entry, Keywords, Wrapper

_LEVEL_FORMS = (
    "INFINITIES RECORDED_LEVEL are_equivalent_levels has_doubtful_texts level_to_json level_to_manifest "
    "levels_to_cells levels_to_labels list_possible_levels_of_cell make_repr_stable restore_level"
)
_FILE_PATHS = "HERE with_absolute_paths with_relative_paths without_folders"

NAMES: dict[str, dict[str, Entry]] = {
    "experiments.designs.checked_points": {
        "CheckedPoints": Keywords({"warnings": "cautions"}),
        "CheckedPoints.warnings": Alias("cautions"),
    },
    "experiments.designs.design": {
        "Design.seeds": Alias("derive_point_seeds"),
        "Design.controls": Alias("find_control_points"),
        "check_distinct": Alias("experiments.designs.levels:check_levels_are_distinct"),
        "Design.distinct": Alias("merge_equal_levels"),
        "Design.places": Alias("find_level_indices"),
        "Design.repeated": Alias("repeat_levels"),
        "label": Alias("experiments.designs.level_forms:level_to_label"),
        "levels": Alias("experiments.designs.levels:expand_levels"),
    },
    "experiments.designs.factors": {
        "field_of": Alias("find_field_of_factor"),
        "finished": Alias("build_levels"),
        "part_of": Alias("build_part"),
        "with_defaults": Alias("add_control_defaults"),
    },
    "experiments.designs.levels": {
        "check_distinct": Alias("check_levels_are_distinct"),
        "checksum": Alias("experiments.user_code.level_contents:compute_object_checksum"),
        "label": Alias("level_to_label"),
        "levels": Alias("expand_levels"),
        "same_level": Alias("level_to_key"),
        **{name: Alias(f"experiments.designs.level_forms:{name}") for name in _LEVEL_FORMS.split()},
    },
    "experiments.designs.nesting": {"nested": Alias("expand_nested_factors")},
    "experiments.designs.wording": {
        "collect_user_labels_of_levels": Wrapper(
            "plans:collect_user_labels_of_levels", "Plan.origin.wording"
        ),
        "list_given_names": Alias("experiments.designs.given_factors:list_given_names"),
        "prepare_factors": Alias("experiments.designs.given_factors:prepare_factors"),
        "prepare_search": Alias("experiments.designs.given_factors:prepare_search"),
        "resolve_control_level_names": Alias("experiments.designs.given_factors:resolve_control_level_names"),
    },
    "experiments.designs.plan": {
        "Plan.blocks": Wrapper("plans:blocks", "accord.experiments.executors.scheduling.split_into_blocks"),
        "Plan.code": Alias("hash_code"),
        "Plan.waits": Wrapper(
            "plans:waits", "accord.experiments.executors.scheduling.compute_threaded_run_mask"
        ),
        "with_defaults": Alias("experiments.designs.factors:add_control_defaults"),
        "Plan": Arguments(
            "checked speaking warnings resized drawn opened former unseated reach remarks",
            "plans:create_plan",
            "Plan.of",
        ),
        "Plan.checked": Wrapper("plans:checked", "Plan.points.scenarios"),
        "Plan.speaking": Wrapper("plans:speaking", "Plan.points.speakers"),
        "Plan.warnings": Wrapper("plans:warnings", "Plan.points.cautions"),
        "Plan.resized": Wrapper("plans:resized", "Plan.points.resized"),
        "Plan.drawn": Wrapper("plans:drawn", "Plan.points.drawn"),
        "Plan.opened": Wrapper("plans:opened", "Plan.history.opened"),
        "Plan.former": Wrapper("plans:former", "Plan.history.build_former"),
        "Plan.unseated": Wrapper("plans:unseated", "Plan.history.unseated"),
        "Plan.remarks": Alias("origin"),
        "Plan.reach": Wrapper("plans:reach", "Plan.origin.reach"),
        "Plan.input_factors": Wrapper("plans:input_factors", "Plan.inputs.factors"),
        "Plan.files": Wrapper("plans:files", "Plan.inputs.hash_files"),
        "Plan.networks": Wrapper("plans:networks", "Plan.inputs.describe_networks_files_and_tables"),
        "Plan.made": Wrapper("plans:made", "Plan.inputs.list_in_memory_networks_and_tables"),
        "Plan.notes": Wrapper("plans:notes", "accord.experiments.designs.plan_notes.list_scenario_notes"),
        "Plan.warn_of_settings": Wrapper(
            "plans:warn_of_settings", "accord.experiments.designs.plan_cautions.warn_of_settings"
        ),
        "field_of": Alias("experiments.designs.factors:find_field_of_factor"),
        "part_of": Alias("experiments.designs.factors:build_part"),
    },
    "experiments.designs.planning": {"planned": Alias("build_plan")},
    "experiments.designs.precision": {
        "Precision.remarks": Alias("describe_uncertain_outcomes"),
        "estimates": Alias("experiments.frames.estimates:estimates"),
    },
    "experiments.designs.plan_context": {"Remarks": Alias("Origin")},
    "experiments.designs.plan_notes": {
        "warn_of_settings": Alias("experiments.designs.plan_cautions:warn_of_settings")
    },
    "experiments.designs.setting_cautions": {"SettingWarnings": Alias("SettingCautions")},
    "experiments.designs.run_cautions": {
        name: Wrapper(f"seeds:{name}", f"accord.experiments.designs.shared_seeds.{successor}")
        for name, successor in (
            ("describe_shared_seeds", "describe_shared_seeds"),
            ("warn_of_shared_seeds", "list_seed_cautions"),
        )
    },
    "experiments.designs.sampling": {"sampled": Alias("draw_sample")},
    "experiments.designs.tables": {"tabulated": Alias("read_table_points")},
    "experiments.executors.block": {"grouped": Alias("join_blocks")},
    "experiments.executors.cluster": {
        "connected": Alias("connect_to_cluster"),
        "on_cluster": Alias("compute_on_cluster"),
        "slots": Alias("count_worker_slots"),
    },
    "experiments.executors.forks": {"Copy": Alias("Fork"), "copyable": Alias("can_fork")},
    "experiments.executors.in_process": {"in_process": Alias("compute_in_process")},
    "experiments.executors.packet": {
        "Unpacked": Arguments(
            "rows",
            "executors:init_unpacked",
            "Unpacked(runs, outcomes, series)",
            old_value=(1, lambda rows: isinstance(rows, list)),
        ),
        "Unpacked.rows": Wrapper("executors:rows", "Unpacked.row"),
    },
    "experiments.executors.parcel": {
        "Unpacker": Wrapper("executors:Unpacker", "pickle.loads(parcel.values)")
    },
    "experiments.executors.processes": {"processes": Alias("compute_in_workers"), "Pool.copy": Alias("fork")},
    "experiments.executors.progress": {"bar": Alias("open_progress_bar")},
    "experiments.executors.rehearsal": {
        "check_workers": Alias("check_workers_suit_language_models"),
        "rehearse": Alias("rehearse_requests"),
    },
    "experiments.folders.layout": {"Layout.told": Alias("settings_of")},
    "experiments.folders.identities": {"difference": Keywords({"there": "recorded", "here": "current"})},
    "experiments.folders.links": {"check_links": Alias("refuse_symbolic_links")},
    "experiments.folders.manifest": {
        "read_manifest": Alias("read_manifest_and_layout"),
        "files_of": Alias("get_stored_files"),
        "first_defaults": Alias("get_original_defaults"),
        "recover": Alias("recover_folder"),
        "another_run": Alias("experiments.folders.identities:describe_identity_difference"),
        "claimed": Alias("experiments.folders.claiming:claim_folder"),
        "with_recorded_meanings": Alias("experiments.folders.claiming:with_recorded_meanings"),
        **{
            name: Alias(f"experiments.folders.identities:{name}")
            for name in ("common", "difference", "fixed", "level_text", "with_former_defaults")
        },
    },
    "experiments.folders.sessions": {"attributed": Alias("list_sessions_with_their_runs")},
    "experiments.folders.shards": {
        "read_row": Alias("read_recorded_values_of_run"),
        "read_statuses": Alias("read_run_numbers_and_statuses"),
        "atomically": Alias("experiments.folders.writing:write_file_atomically"),
        "undeclared": Alias("find_undeclared_columns"),
        "forget_runs": Wrapper("folders:forget_runs", "accord.experiments.maintenance.rewriting.forget_runs"),
        "read_shard": Wrapper("folders:read_shard", "read_runs"),
        "shard_number": Alias("experiments.folders.file_names:shard_number"),
    },
    "experiments.folders.store": {"Store.recognise": Alias("record_model_features")},
    "experiments.folders.writing": {"atomically": Alias("write_file_atomically")},
    "experiments.frames.column_page": {"page": Wrapper("reports:page", "pages")},
    "experiments.frames.controls": {"differences": Alias("subtract_control_runs")},
    "experiments.frames.mesa_tables": {"unpacked_tables": Alias("unpack_tables")},
    "experiments.frames.selecting": {"points_with": Alias("mark_points_with_levels")},
    "experiments.frames.tidying": {"tidied": Alias("tidy_runs_frame")},
    "experiments.maintenance.answers": {"lost_answers": Alias("find_lost_answers")},
    "experiments.past_faults.corrections": {
        "check_mixture": Alias("experiments.past_faults.mixtures:check_same_corrections")
    },
    "experiments.maintenance.meanings": {
        "changes": Alias("describe_changed_meanings"),
        "recorded_meanings": Alias("read_column_meanings"),
    },
    "experiments.maintenance.rewriting": {"recover": Alias("experiments.folders.manifest:recover_folder")},
    "experiments.maintenance.verifying": {
        "mend": Alias("experiments.maintenance.mending:mend"),
        "report_foreign": Alias("report_stray_shard_files"),
        "report_lost": Alias("report_lost_runs"),
        "faults": Arguments(
            "record",
            "folders:faults",
            "accord.experiments.verify(folder)",
            old_value=(1, lambda record: not isinstance(record, Mapping)),
        ),
        "remove": Wrapper(
            "folders:remove", "accord.experiments.resume, which repeats the runs of faulty shards"
        ),
    },
    "experiments.sharing.replaying": {"replayed": Alias("replay_and_compare_run")},
    "experiments.user_code.level_contents": {"compute_object_checksum": Keywords({"level": "thing"})},
    "experiments.user_code.loading": {
        "address": Alias("get_model_address"),
        "known_model": Alias("find_known_model"),
        "located": Alias("make_address_absolute"),
        "name_model": Alias("register_model"),
        "result_name": Alias("name_model_for_results"),
        "trusted_model": Alias("load_trusted_model"),
    },
    "experiments.user_code.model_source": {"copies": Alias("locate_source_copies")},
    "experiments.user_code.own_parts": {
        "import_parts": Alias("import_classes_and_rename_levels"),
        "trust_parts": Alias("import_trusted_parts"),
        "origins": Alias("collect_part_origins"),
    },
    "experiments.sharing.bundle_texts": {
        "constraints": Alias("experiments.sharing.bundle_versions:format_constraints"),
        "packages_of": Alias("experiments.sharing.bundle_versions:list_imported_packages"),
        "study": Alias("experiments.sharing.bundle_study:format_study"),
    },
    "experiments.user_code.provenance": {
        "accord_code": Alias("fingerprint_accord_code"),
        "command": Alias("get_command_and_platform"),
        "versions": Alias("read_package_versions"),
        "DECISIVE": Alias("experiments.user_code.origins:DECISIVE"),
        "told_apart": Alias("experiments.user_code.origins:describe_differing_versions"),
        **{
            name: Alias(f"experiments.user_code.user_modules:{name}")
            for name in ("OWN_PACKAGE", "imported_names", "loaded_source")
        },
        "is_users_file": Alias("core.code_owners:is_local_file"),
        "model_sources": Wrapper(
            "folders:model_sources", "accord.experiments.user_code.origins.list_edited_user_code_names"
        ),
        "user_code": Wrapper("folders:user_code", "accord.experiments.user_code.read_values.ReadValues"),
    },
    "experiments.user_code.stored_files": {
        "StoredFiles.level_names": Alias("name_levels_without_absolute_paths"),
        "StoredFiles.located": Alias("replace_changed_files_by_copies"),
        "StoredFiles.original": Alias("restore_original_paths"),
        "checksums": Alias("collect_file_checksums"),
        "line_end_variants": Alias("experiments.user_code.file_checksums:line_end_variants"),
        **{name: Alias(f"experiments.user_code.file_paths:{name}") for name in _FILE_PATHS.split()},
    },
    "experiments.user_code.user_modules": {
        "is_users": Alias("core.code_owners:is_local_module"),
        "is_users_file": Alias("core.code_owners:is_local_file"),
    },
}
