"""The migration of folders and run files. It states the defaults that have changed, as if they had been typed."""
