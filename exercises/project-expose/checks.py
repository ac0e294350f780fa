"""The checks of this milestone and of the earlier ones. Grading uses the same checks."""

from k8slab.course import milestone_checks

CHECKS = milestone_checks("project-expose")
