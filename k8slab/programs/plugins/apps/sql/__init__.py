"""Database servers and their clients: MySQL, MariaDB and PostgreSQL, with the tables stored in SQLite."""
