"""SQL Server and sqlcmd, with what the tutorials of their documentation print."""

import pytest

from k8slab import Lab

SCRIPT = """CREATE DATABASE TestDB;
GO
USE TestDB;
CREATE TABLE dbo.Inventory (id INT PRIMARY KEY, name NVARCHAR(50), quantity INT);
INSERT INTO Inventory VALUES (1, 'banana', 150);
INSERT INTO Inventory VALUES (2, N'orange', 154);
GO
SELECT * FROM Inventory WHERE quantity > 152;
GO
"""


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1, worker={"cpu": "4", "memory": "8Gi"})
    server = "--image=mcr.microsoft.com/mssql/server:2022-latest --port=1433 --expose"
    lab.kubectl(f"run db {server} --env=ACCEPT_EULA=Y --env=MSSQL_SA_PASSWORD=Secret.123", echo=False)
    lab.run("1m")
    assert sqlcmd(lab, "", SCRIPT).stdout == (
        "Changed database context to 'TestDB'.\n\n(1 rows affected)\n\n(1 rows affected)\n"
        f"{'id':11} {'name':50} quantity   \n{'-' * 11} {'-' * 50} {'-' * 11}\n"
        f"          2 {'orange':50}         154\n\n(1 rows affected)\n"
    )
    return lab


def sqlcmd(lab, rest, stdin=""):
    order = f"exec -i db -- /opt/mssql-tools18/bin/sqlcmd -C -S localhost -U sa -P Secret.123 {rest}"
    return lab.kubectl(order, stdin=stdin, echo=False)


@pytest.mark.parametrize(
    ("rest", "said"),
    [
        ("-Q 'SELECT TOP 1 name FROM TestDB.dbo.Inventory' -d TestDB -h -1 -W", "banana\n\n(1 rows affected)\n"),
        ("-d TestDB -W -s, -Q 'SET NOCOUNT ON; SELECT id, name FROM Inventory'",
         "id,name\n--,------\n1,banana\n2,orange\n"),
        ("-Q 'SET NOCOUNT ON; SELECT name FROM sys.databases' -W -h -1", "master\ntempdb\nmodel\nmsdb\nTestDB\n"),
        ("-Q 'SELECT * FROM Nope'", "Msg 208, Level 16, State 1, Server db, Line 1\nInvalid object name 'Nope'.\n"),
        ("-Q 'SET NOCOUNT ON; SELECT len(newid())' -W -h -1", "36\n"),
        ("-Q 'USE Nope'", "Msg 911, Level 16, State 1, Server db, Line 1\nDatabase 'Nope' does not exist. "
         "Make sure that the name is entered correctly.\n"),
    ],
)  # fmt: skip
def test_statements(lab, rest, said):
    assert sqlcmd(lab, rest).stdout == said


def test_who_may_not_enter(lab):
    lead = "Sqlcmd: Error: Microsoft ODBC Driver 18 for SQL Server : "
    assert sqlcmd(lab, "-P wrong").stderr.startswith(f"{lead}Login failed for user 'sa'..\n")
    refused = lab.kubectl("exec db -- /opt/mssql-tools18/bin/sqlcmd -U sa -P Secret.123 -Q 'SELECT 1'", echo=False)
    assert "certificate verify failed:self-signed certificate" in refused.stderr
