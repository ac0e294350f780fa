"""An HTTPS server for the Kubernetes API, for real clients such as kubectl and operators. See `server.Server`."""
