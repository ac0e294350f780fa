import pytest

from k8slab.base import i18n
from k8slab.course.publishing.folder import prepare


@pytest.fixture(autouse=True)
def english(monkeypatch):
    monkeypatch.delenv(i18n.VARIABLE, raising=False)


@pytest.fixture(scope="session")
def learners_copy(tmp_path_factory):
    folder = tmp_path_factory.mktemp("course")
    prepare(folder)
    return folder
