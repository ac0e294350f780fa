"""Submissions that are files instead of a notebook: a folder, an archive or a git checkout.

``conversion.py`` turns them into a generated notebook, whose one code cell runs ``answer.py`` in the jail. This file
imports nothing, because the jailed worker imports the package too.
"""
