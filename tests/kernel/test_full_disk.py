"""A Jupyter server with the settings of `k8slab lab` starts on a full disk."""

import pytest

from k8slab.kernel.launch import SETTINGS
from tests.base.storage import faults

serverapp = pytest.importorskip("jupyter_server.serverapp")

from tests.base.storage.kinds.notebooks import Server  # noqa: E402


@pytest.mark.parametrize("free", [0, 200_000])
def test_a_notebook_opens_and_the_redirect_page_needs_room(tmp_path, monkeypatch, free):
    def start():
        app = serverapp.ServerApp(runtime_dir=str(folder), log_level="CRITICAL")
        server = Server(folder)
        app.contents_manager = server.manager = type(server.manager)(root_dir=str(folder))
        app.find_server_extensions()
        app.jpserver_extensions = {name: on for name, on in app.jpserver_extensions.items() if "full_disk" in name}
        app.init_server_extensions()
        app.load_server_extensions()
        assert app.no_browser_open_file == (free == 0)
        assert server.first_cell() == "mine"

    (folder := tmp_path / "disk/runtime").mkdir(parents=True)
    Server(folder).save_cells("mine")
    monkeypatch.setenv("JUPYTER_DATA_DIR", str(folder))
    monkeypatch.setenv("JUPYTER_CONFIG_PATH", str(SETTINGS))
    assert faults.with_free_space(free, folder, start) == faults.SAVED
