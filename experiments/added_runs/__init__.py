"""Added runs: the attacks, placements, inputs and replicates that `Result.tolerance` tries beyond those of a sweep.

`open_factors.py` finds what a sweep lacks, and `obstacles.py` says when no runs may be added. `variants.py`
plans the larger sweep, whose results lie in a subfolder of the original one. `extension.py` computes some of its runs,
and `joined_result.py` reads them together with those that the original sweep already has.
"""
