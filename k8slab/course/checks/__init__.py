"""Checks, and what they examine: answers, prepared labs and observed behaviour."""
