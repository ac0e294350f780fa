"""The data directories of `k8slab serve`."""

import pytest

from k8slab import Lab
from k8slab.engine.cluster.persistence.private_files import DataDirectoryError
from k8slab.engine.serve.cluster_loading import keep_lab
from tests.base.storage.kinds.base import StoredWork

#: Kubernetes limits the data of a ConfigMap to 1 MiB.
LARGEST_VALUE = "x" * 2**20


def add_config_map(lab, name, text):
    lab.kubectl(["create", "configmap", name, f"--from-literal=text={text}"], echo=False)


class NewDataDirectory(StoredWork):
    listed_as = "data directories of `k8slab serve`"

    def create(self, folder):
        self.lab = Lab(workers=0)
        add_config_map(self.lab, "earlier", "a")

    def save(self, folder):
        # A server starts with this call, which stores everything that the directory lacks.
        keep_lab(self.lab.cluster, folder / "data").directory.close()

    def open(self, folder):
        try:
            lab = Lab.restore(folder / "data")
        except DataDirectoryError:
            return None
        return {one.metadata.name: one.data.get("text") for one in lab.list("configmaps", "default")}

    def second_writer(self, folder):
        self.create(folder)
        first = keep_lab(self.lab.cluster, folder / "data")
        with pytest.raises(DataDirectoryError, match="in use by another process"):
            Lab(workers=0).serve(data_dir=folder / "data")
        first.directory.close()
        with pytest.raises(DataDirectoryError, match="another"):
            Lab(workers=0).serve(data_dir=folder / "data")
        assert self.open(folder)["earlier"] == "a"

    def largest_size(self, folder):
        """A directory has no limit of its own, so this stores the largest object."""
        self.create(folder)
        add_config_map(self.lab, "largest", LARGEST_VALUE)
        self.save(folder)
        assert self.open(folder)["largest"] == LARGEST_VALUE


class DataDirectory(NewDataDirectory):
    def create(self, folder):
        super().create(folder)
        self.save(folder)
        add_config_map(self.lab, "later", "b" * 20_000)
