"""Database servers and their clients: MySQL, MariaDB and PostgreSQL, whose tables SQLite keeps."""
