"""Plans: everything that is decided and checked about a sweep before its first run."""
