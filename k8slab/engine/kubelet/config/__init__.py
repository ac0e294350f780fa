"""The kubelet's flags and configuration file, and its start-up."""
