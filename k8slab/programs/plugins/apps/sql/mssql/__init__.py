"""Microsoft SQL Server and `sqlcmd`."""
