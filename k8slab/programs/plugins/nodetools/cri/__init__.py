"""Tools of the container runtime: `crictl`, `ctr`, `nerdctl` and `runc`."""
