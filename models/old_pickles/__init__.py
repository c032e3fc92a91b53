"""The migration of the models that accord has pickled since version 0.10.0.

- `moved.py` lets pickle find the classes whose modules have moved.
- `mesa_state.py` adds what a model lacks if it was pickled with an older version of Mesa. It passes the data collectors
  to `collectors.py`, and a `MesaModel` to `wrapped_models.py`.
- `upgrading.py` visits the parts of a model of 0.10.0. It applies the table in `renamed.py`, and adds the state that
  `new_state.py` derives. A pickle does not name its version, but only these models lack the attribute `_call_id`.

The parameters that a pickle lacks come from `accord.core.old_pickles`.
"""
