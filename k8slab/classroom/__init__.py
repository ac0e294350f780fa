"""Running a class: the grader, the gradebook and the JupyterHub service.

What an instructor does with many learners' work belongs here. It may import `course` and every folder below that.
"""
