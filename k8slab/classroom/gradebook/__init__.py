"""The web application of a class's gradebook, which runs on the instructor's computer and on a hub."""
