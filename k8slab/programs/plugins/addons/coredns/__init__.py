"""CoreDNS: the Corefile parser and the plugins that answer queries."""
