"""The manifest of redis and Valkey."""

from k8slab.programs.runtime.plugin import Loader, Plugin, ProcessSpec, ServerSpec, Store, User

load = Loader(__package__)

PLUGIN = Plugin(
    packages={
        "database-clients": load.commands({"client": "redis-cli=redis_cli"}),
        "redis": load.commands(
            {
                "benchmark": "redis-benchmark=benchmark",
                "client": "redis-cli=redis_cli",
                "command": "redis-server=redis_server redis-sentinel=redis_sentinel",
                "startup": "docker-entrypoint.sh=entrypoint",
            }
        ),
        "valkey": load.commands({"client": "valkey-cli=redis_cli", "command": "valkey-server=redis_server"}),
    },
    package_aliases={"redis-tools": "redis"},
    image_packages={"redis": ("redis", "gosu"), "gb-redis-follower": ("redis",), "gb-redisslave": ("redis",)},
    image_words=dict.fromkeys(("redis", "valkey", "keydb"), "redis"),
    image_ports={6379: "redis"},
    related_packages={"redis": ("valkey",)},
    servers={
        "redis": ServerSpec(
            load("startup:create"),
            prepare=load("startup:prepare"),
            shutdown_log=(
                "1:signal-handler ({unix}) Received SIGTERM scheduling shutdown...",
                "1:M {redis} * User requested shutdown...",
                "1:M {redis} # Redis is now ready to exit, bye bye...",
            ),
        )
    },
    processes={
        "redis-server": ProcessSpec(
            load("startup:titles"),
            user="redis",
            images=("redis",),
            port_in_use=load("startup:port_in_use"),
            is_daemon=True,
            is_lasting=True,
            is_dual_stack=True,
        ),
        "redis-cli": ProcessSpec(is_client=True, is_interactive=True),
    },
    accounts={"redis-server": User("redis", 999, 999, "", "/home/redis", "/bin/sh")},
    alpine_accounts={"redis-server": User("redis", 999, 1000, "", "/home/redis", "/bin/sh")},
    data_directories={"redis-server": Store("/data", 0o600, 0o700, {})},
    local_commands={"REDIS_VERSION": ("redis-",)},
    version_variables={"redis": "REDIS_VERSION"},
    line_protocols={"redis": load("inline_commands:send")},
)
