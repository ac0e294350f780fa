"""The plugin manifest of Python."""

from k8slab.programs.runtime.plugin import Loader, Plugin

load = Loader(__package__)

PLUGIN = Plugin(
    commands=load.commands({"interpreter": "python python3=python"}),
    packages={
        "python": load.commands({"interpreter": "python python3=python", "packages": "pip pip3=pip"}),
        "flask": load.commands({"pypi.gunicorn": "flask"}),
        "gunicorn": load.commands({"pypi.gunicorn": "gunicorn"}),
        "uvicorn": load.commands({"pypi.fastapi": "uvicorn"}),
    },
    local_commands={"PYTHON_VERSION": ("python", "pip")},
)
