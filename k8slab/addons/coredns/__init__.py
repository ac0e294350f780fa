"""CoreDNS: its configuration, and how it answers."""
