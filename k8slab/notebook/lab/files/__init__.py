"""Copying of a real folder into a lab, and back. No command line can start either."""
