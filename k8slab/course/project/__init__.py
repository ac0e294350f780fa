"""The course project: one shop in a folder of YAML files, which the learner develops through six milestones."""
