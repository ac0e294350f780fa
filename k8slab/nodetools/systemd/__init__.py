"""`systemctl`, `service` and `journalctl`."""
