"""Network commands: `curl`, `wget`, `dig`, `nc`, `ip`, `tcpdump`, `openssl` and others."""
