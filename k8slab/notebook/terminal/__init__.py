"""Execution of command lines on a lab, shared by notebook cells, terminals and the grader."""
