"""The sentences on a run of each core model. Each file has the name of its model, and `wording` has what they share."""
