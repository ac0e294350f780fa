"""The tests of the table that says which fields are simulated."""
