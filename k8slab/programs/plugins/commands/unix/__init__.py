"""Unix commands: coreutils, text tools, archives, process tools and package managers."""
