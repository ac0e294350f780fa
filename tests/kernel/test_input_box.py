"""Commands read from the notebook's input box only if the front end has one."""

from types import SimpleNamespace

import pytest

from k8slab.kernel.input_box import can_type

manager = pytest.importorskip("jupyter_client.manager")


def test_a_real_kernel_follows_each_request():
    process, client = manager.start_new_kernel()
    try:
        for allow_stdin in (True, False):
            code = f"from k8slab.kernel.input_box import can_type; assert can_type(get_ipython()) is {allow_stdin}"
            assert client.execute_interactive(code, allow_stdin=allow_stdin)["content"]["status"] == "ok"
    finally:
        client.stop_channels()
        process.shutdown_kernel(now=True)


@pytest.mark.parametrize("members", [{}, {"get_parent": dict}, {"get_parent": lambda channel: {}}])
def test_a_kernel_that_does_not_tell_has_no_input_box(members):
    assert not can_type(SimpleNamespace(kernel=SimpleNamespace(raw_input=input, **members)))
