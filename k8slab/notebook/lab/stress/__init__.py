"""`lab.stress`: tests of controllers and schedulers under crashes, failed writes and stale caches."""
