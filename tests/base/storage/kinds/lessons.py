"""The work from the terminal that a lesson's notebook stores: the metadata `k8slab_work`, and `#>` comments."""

import json
from functools import cache

from k8slab import Lab
from k8slab.base.sim.user_actions import Origin
from k8slab.course.lessons.checkpoints.answer_source import replay_recording, with_recording
from k8slab.course.lessons.checkpoints.learner_actions import LearnerActions
from k8slab.course.lessons.checkpoints.stored_work import MAX_SIZE, METADATA, StoredWork
from k8slab.course.lessons.checkpoints.workspace import Workspace
from tests.base.storage.kinds.data_directories import add_config_map
from tests.base.storage.kinds.notebooks import NAME, RecordedCells, Server

NODE, PATH = "control-plane-1", "/root/notes.txt"


class StoredSolution(RecordedCells):
    listed_as = "stored solutions in lessons"

    @staticmethod
    @cache
    def cell(text):
        log = LearnerActions(Lab(workers=0))
        add_config_map(log.lab, "work", text)
        return with_recording("# task: make", log.actions())

    @staticmethod
    @cache
    def text_in(body):
        lab = Lab(workers=0)
        replay_recording(lab, f"# task: make\n{body}")
        return lab.get("configmap/work").data["text"]


class TerminalWork(RecordedCells):
    """The text is in a file from before the challenge, and in a ConfigMap that was created during it."""

    listed_as = "terminal work"
    #: The recording needs some room for the rest of the request.
    largest = "d" * (MAX_SIZE - 1000)

    @staticmethod
    @cache
    def cell(text):
        workspace = Workspace({"lab": (lab := Lab(workers=0))})
        lab.faults.write_file(NODE, PATH, text)
        workspace.commit()
        with lab._clicked(Origin.BOARD, "create", "board: create"):
            add_config_map(lab, "work", text)
        return {"source": "", "metadata": {METADATA: StoredWork(workspace, {}).changed(is_challenge=True)}}

    @staticmethod
    @cache
    def text_in(notebook):
        workspace = Workspace(variables := {"lab": (lab := Lab(workers=0))})
        StoredWork(workspace, json.loads(notebook)).replay(workspace.commit(), variables)
        text = lab.get("configmap/work").data["text"]
        assert lab.cluster.kubelets[NODE].files[PATH] == text and workspace.notices == []
        return text

    def open(self, folder, name=NAME):
        return self.text_in((folder / name).read_bytes())

    def largest_size(self, folder):
        Server(folder).save_cells(self.cell(self.largest))
        assert self.open(folder) == self.largest
