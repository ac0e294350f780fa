"""The structure of a course on disk: its course file, tracks, notebooks and links."""
