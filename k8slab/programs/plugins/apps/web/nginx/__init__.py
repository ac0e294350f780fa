"""nginx: its configuration, request handling and command."""
