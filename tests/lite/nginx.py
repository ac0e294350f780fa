"""Debian's nginx with its default configuration. Only its files, its user and its address are the test's own."""

import getpass
import re
import shutil
import socket
import subprocess
from contextlib import contextmanager
from pathlib import Path

NGINX, SETTINGS = shutil.which("nginx") or "/usr/sbin/nginx", Path("/etc/nginx/nginx.conf")
IS_INSTALLED = Path(NGINX).exists() and SETTINGS.with_name("sites-available").is_dir()
#: Debian's default site, on a host that also drops every file and folder whose name starts with a dot.
_SITE = """server {{
    listen 127.0.0.1:{port};
    root {root};
    index index.html;
    location / {{ try_files $uri $uri/ =404; }}
    location ~ /\\. {{ return 404; }}
}}
"""


@contextmanager
def serving(root, state):
    """Serve a folder, and yield the port. The server's own files go to the folder `state`."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port = listener.getsockname()[1]
        own = _SITE.format(port=port, root=root)
        own += "".join(f"{one}_temp_path {state};" for one in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        text = re.sub(r"(/var/log/nginx|/run)/", f"{state}/", SETTINGS.read_text())
        text = text.replace("user www-data;", f"user {getpass.getuser()};")
        text = text.replace("include /etc/nginx/conf.d/*.conf;", "").replace("include /etc/nginx/sites-enabled/*;", own)
        assert own in text, f"{SETTINGS} is not Debian's default"
        (state / "nginx.conf").write_text(text)
        # nginx inherits the socket, so the port is never free and the first request waits for the server.
        command = [NGINX, "-e", "stderr", "-c", state / "nginx.conf", "-g", "daemon off;"]
        listener.setblocking(False)
        process = subprocess.Popen(command, env={"NGINX": f"{listener.fileno()};"}, pass_fds=[listener.fileno()])
    try:
        yield port
    finally:
        process.terminate()
        process.wait()
