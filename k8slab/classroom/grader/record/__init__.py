"""The record of a class: a SQLite database that the grading commands and the gradebook's pages share."""
