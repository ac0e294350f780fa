"""HAProxy: its configuration, rules, load balancing and command."""
