"""The last stage: feedback, the files of a grades folder, and those for learning systems."""
