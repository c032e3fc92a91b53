"""The sweeps of these tests. `python sweeps.py` writes them into the working directory.

The archive released_0140_defaults.tar.xz has the same folders, and two more, written by 0.14.0.
"""

import accord
from accord.experiments import write_run

COMMON = {"replicates": 2, "seed": 1, "progress": False}


def write_folders():
    accord.sweep("price-ledger", traitors=[0, 2], mechanism=["averaging", "quorum"], out="ledger", **COMMON)
    accord.sweep("market", traitors=[0, 3], periods=1, out="market", **COMMON)
    conducts = accord.named(
        {"Liars": "misreport", "Both": "misreport + breach", "Bold": "misreport(factor=1.4)"}
    )
    where = "conduct != 'misreport' or traitors == 3"
    accord.sweep("market", conduct=conducts, traitors=[2, 3], periods=1, where=where, out="typed", **COMMON)
    write_run(accord.models.Generals(initial="bits", traitors=1, rng=3).run(), "run.json")


if __name__ == "__main__":
    write_folders()
