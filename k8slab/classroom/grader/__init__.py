"""The grader: it runs submissions in a jail and checks their answers on its own clusters.

This file imports nothing, because the template process and its workers import the package too. The entry point is
``commands.batch.grade_folder``.
"""
