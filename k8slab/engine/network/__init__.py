"""The cluster network: Pod IP addresses, Services and DNS."""
