"""Describe and replay the folders in the working directory, and print what was found as JSON.

With the argument "changed", four defaults change first, as they could in a later version. They cannot be changed back,
because accord caches parts and scenarios, so this is a program of its own.
"""

import json
import pickle
import sys
import warnings
from pathlib import Path

import accord
from accord.agents.conducts.bluff import Bluff
from accord.agents.conducts.misreport import Misreport
from accord.analysis.browser.reopening import reopened
from accord.analysis.runs.rebuilding import rebuild_model
from accord.core.former_defaults import FORMER_DEFAULTS, FormerDefault
from accord.experiments import read_run
from accord.models.catalogue import models
from accord.models.openings.bits import Bits

RESULTS = {
    "ledger": ["messages", "true_share"],
    "market": ["price", "efficiency"],
    "typed": ["price", "efficiency"],
}


def change_default(owner, parameter, value):
    owner.model_fields[parameter].default = value
    owner.model_rebuild(force=True)


def change_defaults():
    change_default(models["price-ledger"].Scenario, "pairs", 5)
    change_default(Misreport, "factor", 1.4)
    change_default(Bluff, "share", 0.6)
    change_default(Bits, "p", 0.9)
    # Only folders without stored settings need this row.
    FORMER_DEFAULTS.append(
        FormerDefault("agents.conducts.misreport:Misreport", "factor", 1.1, last_revision=0)
    )


def read_results(model, columns):
    outcome = model.run().outcome()
    return [float(outcome[column]) for column in columns]


def examine_folder(name):
    result = accord.Result.open(name)
    columns = RESULTS[name]
    model_class = models[result.model]
    addresses = [reopened(result, run, models) for run in result.runs["run"]]
    pages = [
        model_class(page.scenario(model_class), rng=result._layout.build_seed(0, page.replicate))
        for page in addresses
    ]
    return {
        "stored": result.runs[columns].astype(float).to_numpy().tolist(),
        "replayed": [read_results(result.replay(run), columns) for run in result.runs["run"]],
        "rebuilt": [read_results(rebuild_model(row), columns) for row in result.runs.to_dict("records")],
        "in_browser": [read_results(page, columns) for page in pages],
        "factors": {factor: list(levels) for factor, levels in result.factors.items()},
        "summary": str(result.summary()),
        "latex": result.latex(),
        "robustness": result.robustness(columns[0], progress=False).to_csv(),
    }


def examine_pickle():
    path = Path("market.pickle")
    if not path.exists():
        result = accord.Result.open("market")
        result.summary()  # the frames are then in the pickle
        path.write_bytes(pickle.dumps(result))
    result = pickle.loads(path.read_bytes())
    return {"summary": str(result.summary()), "replayed": read_results(result.replay(3), RESULTS["market"])}


def try_sweep():
    try:
        accord.sweep("market", traitors=[0, 3], periods=1, replicates=3, seed=1, progress=False, out="market")
    except accord.InputError as error:
        return str(error)
    return "accepted"


if __name__ == "__main__":
    warnings.simplefilter("ignore")
    found = {}
    if sys.argv[1] == "changed":
        change_defaults()
        found["sweep"] = try_sweep()
    found |= {name: examine_folder(name) for name in RESULTS}
    found["pickle"] = examine_pickle()
    found["run file"] = read_run("run.json").scenario.initial.p
    found["today"] = [
        read_results(models["price-ledger"](traitors=2, rng=1), RESULTS["ledger"]),
        read_results(models["market"](traitors=3, periods=1, rng=1), RESULTS["market"]),
    ]
    json.dump(found, sys.stdout)
