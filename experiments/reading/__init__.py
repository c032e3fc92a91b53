"""Reading: the frames of a results folder, and selections of its runs."""
