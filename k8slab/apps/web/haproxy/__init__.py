"""HAProxy: its configuration, its rules, how it passes requests on, its command."""
