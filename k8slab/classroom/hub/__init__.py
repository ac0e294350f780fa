"""The JupyterHub service that collects submissions, returns feedback and shows a lecture's live view."""
