"""Simulation core: virtual time, seeded randomness, the journal of inputs, the trace of causes, and the waits."""
