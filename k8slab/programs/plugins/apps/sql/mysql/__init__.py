"""MySQL, MariaDB and their clients."""
