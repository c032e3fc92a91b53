"""Run a model without its fast paths."""


def run_by_steps(model):
    """Call `step` until the run is over, and return the model. `run` may share its code with `run_many` instead."""
    while model.running:
        model.step()
    return model
