"""The JupyterHub service that collects submissions, returns feedback and shows a lecture's live view.

It stores submissions in nbgrader's exchange layout, serves the gradebook and counts live reports. Pages call its API
through `server_extension.py`.
"""
