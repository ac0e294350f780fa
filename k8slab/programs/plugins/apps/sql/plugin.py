"""The plugin manifest of the SQL databases."""

from k8slab.programs.runtime.plugin import Loader, Plugin, ProcessSpec, ServerSpec, Store, User

load = Loader(__package__)
common = Loader("k8slab.programs.plugins.apps.common")
DATABASE = ServerSpec(
    prepare=common("init_scripts:prepare"),
    first_request=common("init_scripts:opening"),
    startup_error=load("startup_errors:unwritable"),
)
MEGA = 1 << 20
MYSQL_FILES = {
    "ibdata1": 12 * MEGA, "ibtmp1": 12 * MEGA, "mysql.ibd": 31 * MEGA, "undo_001": 16 * MEGA, "undo_002": 16 * MEGA,
    "binlog.000001": 3_122_100, "binlog.index": 16, "ib_buffer_pool": 5519, "auto.cnf": 56, "ib_logfile0": 48 * MEGA,
    "ib_logfile1": 48 * MEGA, "key.pem": 1705, ".pem": 1112, "aria_log.00000001": 417_792, "aria_log_control": 52,
}  # fmt: skip

PLUGIN = Plugin(
    packages={
        "database-clients": load.commands(
            {
                "mysql.client": "mysql mariadb=mysql mysqladmin",
                "mysql.mysqldump": "mysqldump",
                "postgres.pg_dump": "pg_dump",
                "postgres.psql": "psql pg_isready",
            }
        ),
        "mysql": load.commands(
            {
                "mysql.client": """
                    mysql mariadb=mysql mysqladmin mariadb-admin=mysqladmin mysqlshow mariadb-show=mysqlshow mysqlcheck
                    mariadb-check=mysqlcheck
                """,
                "mysql.mysqldump": "mysqldump mariadb-dump=mysqldump",
                "mysql.startup": "docker-entrypoint.sh=entrypoint",
            }
        ),
        "mssql-tools": load.commands({"mssql.sqlcmd": "sqlcmd"}),
        "postgres": load.commands(
            {
                "postgres.admin_tools": """
                    pg_basebackup pg_ctl pg_config pg_controldata vacuumdb=maintained reindexdb=maintained
                """,
                "postgres.initdb": "initdb",
                "postgres.pg_dump": "pg_dump pg_dumpall pg_restore",
                "postgres.pgbench": "pgbench",
                "postgres.psql": """
                    psql pg_isready createdb=created dropdb=created createuser=created dropuser=created
                """,
                "postgres.startup": "docker-entrypoint.sh=entrypoint",
            }
        ),
        "xtrabackup": load.commands({"mysql.replication": "xbstream xtrabackup"}),
    },
    package_aliases={
        "postgresql-client": "postgres",
        "default-mysql-client": "mysql",
        "mysql-client": "mysql",
        "mariadb-client": "mysql",
    },
    image_packages={
        "mysql": ("mysql", "openssl", "gosu"),
        "mariadb": ("mysql", "gosu"),
        "xtrabackup": ("mysql", "netcat", "xtrabackup"),
        "postgres": ("postgres", "openssl", "gosu"),
        "postgresql": ("postgres",),
    },
    image_words={
        **dict.fromkeys("postgres postgresql postgis pgvector timescaledb".split(), "postgres"),
        "mysql": "mysql",
        "percona": "mysql",
        "mariadb": "mariadb",
    },
    image_ports={5432: "postgres", 3306: "mysql", 33060: "mysql"},
    servers={
        "postgres": DATABASE._replace(
            create=load("postgres.startup:create"),
            prepare=load("postgres.data_directory:prepare"),
            shutdown_log=(
                "{iso} UTC [1] LOG:  received fast shutdown request",
                "{iso} UTC [1] LOG:  aborting any active transactions",
                "{iso} UTC [1] LOG:  database system is shut down",
            ),
        ),
        "mysql": DATABASE._replace(create=load("mysql.startup:create")),
        "mssql": ServerSpec(load("mssql.server:create")),
    },
    processes={
        "postgres": ProcessSpec(
            load("postgres.startup:titles"), "postgres", ("postgres",), is_daemon=True, is_dual_stack=True
        ),
        "postgres:": ProcessSpec(user="postgres"),
        "mysqld": ProcessSpec(user="mysql", images=("mysql",), is_daemon=True, is_lasting=True),
        "mariadbd": ProcessSpec(user="mysql", images=("mariadb",), is_daemon=True),
        **dict.fromkeys(("psql", "mysql", "mariadb"), ProcessSpec(is_client=True, is_interactive=True)),
        **dict.fromkeys(("pg_isready", "mysqladmin"), ProcessSpec(is_client=True)),
    },
    accounts={
        "pg_isready": User("postgres", 999, 999, "", "/var/lib/postgresql", "/bin/bash"),
        "mysqladmin": User("mysql", 999, 999, "", "/var/lib/mysql", "/bin/bash"),
    },
    alpine_accounts={"pg_isready": User("postgres", 70, 70, "", "/var/lib/postgresql", "/bin/sh")},
    data_directories={
        "pg_isready": Store("/var/lib/postgresql", 0o600, 0o700, {"000000010000000000000001": 16 * MEGA}),
        "mysqladmin": Store("/var/lib/mysql", 0o640, 0o750, MYSQL_FILES),
    },
)
