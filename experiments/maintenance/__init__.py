"""Maintenance: verify, mend and extend stored results."""
