"""Programs that ask name servers: `dig`, `host`, `nslookup`, `getent hosts`."""
