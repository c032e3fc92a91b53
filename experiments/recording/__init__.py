"""Recording: write the runs of a sweep to its folder, so that they survive an interruption."""
