"""A web browser outside the cluster, without its front end."""
