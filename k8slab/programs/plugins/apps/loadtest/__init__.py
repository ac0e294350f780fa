"""Load generators: `ab`, `hey` and `wrk`."""
