"""DNS lookup tools: `dig`, `host`, `nslookup`, `getent hosts`."""
