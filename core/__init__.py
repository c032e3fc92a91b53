"""The framework that all layers share. It contains no agent and no model.

`parameters` and `text_form` define objects such as ``w-msr(f=2)``, `catalogue` finds them by name, and `errors` reports
invalid input.
"""
