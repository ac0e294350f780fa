import pytest

from k8slab.notebook.sandbox.session import Sandbox


@pytest.fixture
def sandbox():
    made = Sandbox()
    made.create("standard", "web")
    yield made
    made.close()
