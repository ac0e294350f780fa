"""Python scripts of containers, walked as a syntax tree: never given to the interpreter that runs the lab."""
