"""The work in notebooks, which JupyterLab saves through the contents manager that `k8slab lab` configures."""

import asyncio
import json
from concurrent.futures import ThreadPoolExecutor
from functools import cache

from jupyter_server.serverapp import ServerApp
from nbformat.sign import MemorySignatureStore, NotebookNotary
from tornado.web import HTTPError
from traitlets.config import Config

from k8slab import Lab
from k8slab.classroom.grader.model import submission
from k8slab.course import Exam, Incident
from k8slab.course.incidents.record import Record
from k8slab.errors import K8sLabError
from k8slab.kernel.launch import SETTINGS
from k8slab.notebook.lab.cell_writer import cell_writer_of
from tests.base.storage.kinds.base import StoredWork
from tests.base.storage.kinds.data_directories import LARGEST_VALUE, add_config_map

NAME = "work.ipynb"


class Server:
    """The contents manager of one Jupyter server, with methods that wait for their result."""

    def __init__(self, folder, manager_class=None):
        self.manager = (manager_class or _manager_class())(
            root_dir=str(folder),
            delete_to_trash=False,
            event_logger=_events(),
            notary=NotebookNotary(store_factory=MemorySignatureStore, secret=b"a"),
        )

    def __getattr__(self, name):
        def call(*arguments, **options):
            # Playwright keeps an event loop running in the main thread.
            with ThreadPoolExecutor(1) as pool:
                return pool.submit(asyncio.run, getattr(self.manager, name)(*arguments, **options)).result()

        return call

    def save_cells(self, *sources):
        """Save a notebook. Each cell is given as its source, or as a dict of its fields."""
        empty = {"cell_type": "code", "metadata": {}, "outputs": [], "execution_count": None}
        fields = (one if isinstance(one, dict) else {"source": one} for one in sources)
        cells = [empty | {"id": f"c{number}"} | one for number, one in enumerate(fields)]
        content = {"cells": cells, "metadata": {}, "nbformat": 4, "nbformat_minor": 5}
        try:
            self.save({"type": "notebook", "content": content}, NAME)
        except HTTPError as error:  # JupyterLab shows it in a dialog.
            raise K8sLabError(str(error)) from None

    def first_cell(self, name=NAME):
        return self.get(name)["content"]["cells"][0]["source"]


@cache
def _events():
    """Return one event logger for all managers, because loading its schema takes longer than most tests."""
    return _manager_class()().event_logger


@cache
def _manager_class():
    config = Config(json.loads((SETTINGS / "jupyter_server_config.json").read_bytes()))
    return ServerApp(config=config).contents_manager_class


class RecordedCells(StoredWork):
    listed_as = "recorded cells"
    earlier, later, theirs, largest = "a" * 5000, "b" * 9000, "c", LARGEST_VALUE

    @staticmethod
    @cache
    def cell(text):
        """Return the cell that stores the work of a learner who has put a text into a ConfigMap."""
        lab = Lab(workers=0)
        recorder = cell_writer_of(lab)
        add_config_map(lab, "work", text)
        return recorder.changed()[0].source

    @staticmethod
    @cache
    def text_in(body):
        """Restore the work in a cell, and return its text."""
        lab = Lab(workers=0)
        assert cell_writer_of(lab).replay("a", body) == []
        return lab.get("configmap/work").data["text"]

    def create(self, folder):
        Server(folder).save_cells(self.cell(self.earlier))

    def save(self, folder):
        Server(folder).save_cells(self.cell(self.later), "#" * 5000)

    def open(self, folder, name=NAME):
        # Jupyter can repair some notebooks when it opens them, but a grader or an upload reads the file as it is.
        source = "".join(json.loads((folder / name).read_bytes())["cells"][0]["source"])
        assert Server(folder).first_cell(name) == source
        return self.text_in(source.partition("\n")[2])

    def second_writer(self, folder):
        """Two servers have the notebook open, and the learner chooses Overwrite in the second one."""
        self.create(folder)
        first, second = Server(folder), Server(folder)
        assert first.first_cell() == second.first_cell()
        first.save_cells(self.cell(self.theirs))
        second.get(NAME, content=False)
        second.save_cells(self.cell(self.later))
        assert [self.open(folder), self.open(folder, "work.conflict.ipynb")] == [self.later, self.theirs]

    def largest_size(self, folder):
        """The notebook has as many cells as the grader accepts, and the largest work that one action can store."""
        Server(folder).save_cells(self.cell(self.largest), *["pass"] * (submission.MAX_CELLS - 1))
        assert self.open(folder) == self.largest
        assert submission.read(folder / NAME)[0]["cells"][0]["source"] == self.cell(self.largest)


class StoredExam(RecordedCells):
    listed_as = "exams in notebooks"

    @staticmethod
    @cache
    def cell(text):
        exam = Exam("ckad", seed=3)
        add_config_map(exam.lab, "work", text)
        return f"%%recorded {exam.cell_id}\n{exam.dumps()}"

    @staticmethod
    @cache
    def text_in(body):
        exam = Exam("ckad", seed=3)
        exam.restore(body)
        return exam.lab.get("configmap/work").data["text"]


class StoredIncident(RecordedCells):
    """An incident's cell stores its faults and the number of hints. The learner's actions are recorded cells."""

    listed_as = "incidents"
    earlier, later, theirs, largest = 0, 1, 2, 3

    @staticmethod
    def cell(hints):
        return _incident_cells()[hints]

    @staticmethod
    def text_in(body):
        return Record.loads(body).hints


@cache
def _incident_cells():
    """Return an incident's cell after each of its hints."""
    incident, cells = Incident(2, 1), []
    for _ in range(4):
        cells.append(f"%%recorded {incident.cell_id}\n{incident.dumps()}")
        incident.hint()
    return cells
