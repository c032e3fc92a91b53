"""A sweep that is rebuilt from its folder has the scenarios that the user typed, even if a value equals its default."""

from contextlib import suppress

import numpy as np
import pyarrow as pa
import pytest
from accord import InputError
from accord.analysis.browser.address import Address
from accord.analysis.runs.stored_scenarios import read_scenario
from accord.core.catalogue import _CATALOGUES
from accord.core.parameters import Parameters
from accord.core.text_form import written
from accord.core.typed_text import format_as_typed
from accord.experiments.maintenance.claiming import claim_folder
from accord.experiments.plans.plan import Plan
from accord.experiments.plans.planning import build_plan
from accord.experiments.sharing.stored_design import restore_model_and_design
from accord.experiments.storage.manifest import read_manifest_and_layout, write_manifest
from accord.models.catalogue import models
from accord.models.networks.topologies import topologies

WAYS_TO_CHOOSE_A_SIZE = [
    *((name, {}) for name, model in models.items() if hasattr(model.Scenario, "fitted")),
    ("averaging", {"network.n": [20, 40]}),
    ("averaging", {"parties": ["people_12.csv", "people_20.csv"]}),
    ("averaging", {"initial": [[0.5] * 12, [0.5] * 20]}),
    ("market", {"valuation": ["smith(buyers=6, sellers=6)", "smith(buyers=10, sellers=10)"]}),
]


def list_typed_defaults():
    """Yield each topology with each of its defaults typed, and each wrapper around such topologies."""
    for name, kind in topologies.items():
        for parameter, field in kind.model_fields.items():
            if not field.is_required():
                yield f"{name}({parameter}={written(field.default)})"
        if "of" in kind.model_fields:
            yield f"{name}(of=ring(n=20))"
            yield f"{name}(of=complete-bipartite(a=5))"


def write_older_manifest(folder, manifest, plan):
    """Write a manifest as version 0.10.0 did, which had only the user's words."""
    described = {key: value for key, value in manifest["plan"].items() if key not in ("typed", "ambiguous")}
    write_manifest(folder, {**manifest, "plan": described, "wording": plan.origin.wording})


def restore_scenarios(folder):
    """Return the scenarios as `resume` builds them, and as measures build them from the rows."""
    manifest, layout = read_manifest_and_layout(folder)
    model, design = restore_model_and_design(folder, manifest, layout)
    resumed = [*Plan.of(model, design, 1, 0, ()).points.scenarios.values()]

    rows = pa.table(layout.settings_of(np.arange(layout.total))).to_pylist()
    extra = {"results_folder": str(folder)} if "results_folder" in layout.columns["runs"] else {}
    return resumed, [read_scenario(model, row | extra) for row in rows]


@pytest.mark.heavy_except("averaging-others3", "market-others0", "settlement-others1", "treaty-others2")
@pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")
@pytest.mark.parametrize(("model", "others"), WAYS_TO_CHOOSE_A_SIZE)
def test_a_folder_gives_back_the_typed_scenarios(tmp_path, monkeypatch, model, others):
    monkeypatch.chdir(tmp_path)
    for size in (12, 20):
        lines = ["name,age", *(f"person{number},{30 + number}" for number in range(size))]
        (tmp_path / f"people_{size}.csv").write_text("\n".join(lines))

    plans = {}
    for network in list_typed_defaults():
        with suppress(InputError):  # not every network can have every size
            plans[network] = build_plan(model, {"network": network, **others}, 1, 0, ())
    assert len(plans) > 20

    differing = []
    for number, (network, plan) in enumerate(plans.items()):
        typed = [*plan.points.scenarios.values()]
        folder = tmp_path / str(number)
        folder.mkdir()
        manifest = claim_folder(folder, plan)
        write_manifest(folder, manifest)
        if restore_scenarios(folder) != (typed, typed):
            differing.append(network)

        if manifest["plan"].get("typed"):
            write_older_manifest(folder, manifest, plan)
            if restore_scenarios(folder) != (typed, typed):
                differing.append(f"{network} in an older folder")

        addresses = [Address.read(str(Address.of(model, scenario))) for scenario in typed]
        if [address.scenario(plan.model) for address in addresses] != typed:
            differing.append(f"{network} in an address")
    assert not differing


def test_each_part_keeps_its_given_parameters_in_its_typed_text():
    tried = 0
    for catalogue in _CATALOGUES:
        for name, kind in catalogue.items():
            if not (isinstance(kind, type) and issubclass(kind, Parameters)):
                continue
            try:
                default = catalogue.choose(name)
                part = default.but(**{field: vars(default)[field] for field in kind.model_fields})
            except InputError:  # it needs a parameter, or refuses some of them together
                continue
            restored = catalogue.choose(format_as_typed(part))
            assert restored == part
            if type(part).__str__ is Parameters.__str__:
                assert restored.model_fields_set == part.model_fields_set
                tried += 1
    assert tried > 150
