"""The terminal while it is attached to a container's main process."""

import pytest

from k8slab import Lab
from tests.notebook.terminal.terminal_user import User


@pytest.mark.parametrize("image", ["acme/advisor:1", "nginx:1.29"])
def test_ctrl_c_stops_a_server(image):
    user = User(Lab(workers=1))
    user.type(f"kubectl run server --rm -it --restart=Never --image={image}", 10)
    user.session.interrupt()
    assert 'pod "server" deleted' in user.interrupt() + user.watch(10)
    assert user.last.mode == "line"
