"""The values that the stages share: submissions, results, deadlines and warnings."""
