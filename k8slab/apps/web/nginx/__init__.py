"""nginx: its configuration, how it answers by it, its command."""
