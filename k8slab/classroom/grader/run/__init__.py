"""The second stage: it runs submissions and their checks, and returns results."""
