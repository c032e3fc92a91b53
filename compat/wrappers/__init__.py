"""The code of released names that need more than an alias. A file is imported when one of its names is used."""
