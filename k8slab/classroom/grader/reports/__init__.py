"""Results, feedback pages and the class overview, written by the trusted supervisor."""
