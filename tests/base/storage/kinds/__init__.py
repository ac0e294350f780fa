"""The rows of the table in `test_faults.py`: one class for each kind of stored work."""
