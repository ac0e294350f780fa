"""The plug-in manifest for the simulated web servers."""

from k8slab.programs.runtime.plugin import Loader, Plugin, ProcessSpec, ServerSpec, User

load = Loader(__package__)

PLUGIN = Plugin(
    packages={
        "apache2": load.commands(
            {
                "packages": """
                    apache2=control apache2ctl=control apachectl=control httpd=control a2enmod=module a2dismod=module
                    a2ensite=module a2dissite=module
                """
            }
        ),
        "apachectl": load.commands({"packages": "apachectl=control"}),
        "haproxy": load.commands({"haproxy.command": "haproxy docker-entrypoint.sh=entrypoint"}),
        "nginx": load.commands(
            {"nginx.command": "nginx nginx-debug=nginx", "nginx.entrypoint": "docker-entrypoint.sh=nginx"}
        ),
        "tomcat": load.commands({"tomcat": "catalina.sh=catalina startup.sh=catalina"}),
        "wordpress": load.commands({"apache": "docker-entrypoint.sh=wordpress"}),
    },
    package_aliases={"httpd": "apache2"},
    image_packages={
        "nginx": ("nginx", "curl", "envsubst", "openssl"),
        "nginx-slim": ("nginx", "curl"),
        "nginx-unprivileged": ("nginx", "curl", "envsubst", "openssl"),
        "tomcat": ("debian", "tomcat", "curl", "wget"),
        "haproxy": ("haproxy",),
        "nginxdemos": ("alpine", "nginx", "curl"),
    },
    servers={
        "nginx": ServerSpec(
            load("nginx.startup:create"),
            prepare=load("nginx.startup:prepare"),
            shutdown_log=(
                "{date} {time} [notice] 1#1: signal 3 (SIGQUIT) received, shutting down",
                "{date} {time} [notice] 29#29: gracefully shutting down",
                "{date} {time} [notice] 29#29: exiting",
                "{date} {time} [notice] 1#1: worker process 29 exited with code 0",
                "{date} {time} [notice] 1#1: exit",
            ),
        ),
        "apache": ServerSpec(load("apache:create"), prepare=load("apache:prepare")),
        "caddy": ServerSpec(load("caddy:create"), prepare=load("caddy:prepare")),
        "haproxy": ServerSpec(prepare=load("haproxy.command:prepare")),
    },
    processes={
        "nginx": ProcessSpec(
            load("nginx.startup:titles"),
            port_in_use=load("nginx.startup:port_in_use"),
            is_daemon=True,
            is_lasting=True,
            is_dual_stack=True,
        ),
        "nginx: worker process": ProcessSpec(user="nginx"),
        "httpd": ProcessSpec(port_in_use=load("apache:port_in_use"), is_daemon=True),
        "apache2": ProcessSpec(is_daemon=True),
        **dict.fromkeys(
            ("httpd-foreground", "apache2-foreground"),
            ProcessSpec(load("apache:titles"), port_in_use=load("apache:port_in_use")),
        ),
    },
    accounts={"nginx": User("nginx", 101, 101, "nginx user", "/nonexistent", "/bin/false")},
    alpine_accounts={"nginx": User("nginx", 101, 101, "nginx", "/var/cache/nginx", "/sbin/nologin")},
    start_hooks={"NGINX_VERSION": load("nginx.logs:opened")},
    install_hooks=dict.fromkeys(("nginx", "apache2", "httpd"), load("packages:arrive")),
)
