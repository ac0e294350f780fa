"""Sample applications from tutorials and the Kubernetes documentation."""
