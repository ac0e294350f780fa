"""Publishing a course: the learner's copy, handouts and the outline for the home page."""
