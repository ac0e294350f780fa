"""`lab.quiz`: questions about the user's own objects, whose answers come from experiments (`docs/reference/quiz.md`).

- `questions`: the choice of experiments, and the four kinds of questions that each can give
- `topics`: the experiments
- `experiment`: what a topic describes
- `trial`: one run of an experiment, on a new cluster
- `work`, `listing`: the user's manifests, and their text
"""
