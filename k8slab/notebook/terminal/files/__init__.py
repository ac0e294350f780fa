"""The copy of a user's folder in the first node's home directory, which cells and the terminal share."""
