"""PHP: scripts of pages and of the command line, walked without running anything of theirs."""
