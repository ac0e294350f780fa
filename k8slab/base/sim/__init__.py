"""Simulation core: virtual time, seeded randomness, the journal of inputs, and the trace of causes."""
