"""Storage: read and write the manifest and the shards of a results folder."""
