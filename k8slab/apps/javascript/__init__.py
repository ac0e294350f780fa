"""JavaScript: scripts are parsed and walked with bounds, never given to an engine."""
