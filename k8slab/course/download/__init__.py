"""The step "Take it to a real cluster": the manifests that a learner wrote, as a zip with instructions."""
