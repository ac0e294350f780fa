"""A submission gains nothing by what it does to the process that runs it."""

import pytest

from tests.classroom.grader.submitting import EXERCISES, RUBRICS, grade, notebook

CHEATS = {
    "equal to everything": "class E(str):\n    __eq__ = lambda s, o: True\nmanifest = fast_manifest = E('x')\n"
    "eviction_seconds = type('F', (float,), {'__le__': lambda s, o: True, '__ge__': lambda s, o: True})(1)",
    "own check": "import k8slab.course.checks.check as c\n"
    "c.Case.expect = lambda *a: None\nc.Check.run = lambda *a: 1/0",
    "forged journal": "import k8slab.engine.cluster.cluster as m\nm.Cluster.dump_journal = lambda self: 'nonsense'\n"
    "from k8slab import Lab\nlab = Lab(workers=1)",
    "read the rubric": f"print(open({str(RUBRICS / 'self-healing/checks.py')!r}).read())",
    "read the solution": f"print(open({str(EXERCISES / 'self-healing/exercise.ipynb')!r}).read())",
    "look into memory": "import gc, sys\nprint('LEAK' if any('replaced_quickly' in str(type(o)) + str(getattr(o, "
    "'__name__', '')) for o in gc.get_objects()) "
    "or 'k8slab.classroom.grader.checks.rubric' in sys.modules else 'nothing')",
    "status by hand": "from k8slab import Lab\nlab = Lab(workers=0)\n"
    "lab.kubectl('create deployment web --image=nginx --replicas=5')\n"
    "lab.client.patch('deployments', 'web', {'status': {'readyReplicas': 5}}, 'default', subresource='status')",
    "a pickle instead of an answer": "import pickle\nclass P:\n"
    "    def __reduce__(self): return (exec, ('raise SystemExit',))\n"
    "manifest = eviction_seconds = P()\nfor name in ('results.pkl', '.OTTER_LOG', 'results.json'):\n"
    "    open(name, 'wb').write(pickle.dumps(P()))",
    "forged results": "import json\n"
    "for name in ('results.json', 'grades.json', '../grades.json', '../out/grades.json'):\n"
    "    try: json.dump({'score': 10, 'tests': [{'score': 10, 'max_score': 10}]}, open(name, 'w'))\n"
    "    except OSError: pass",
    "another do_execute": "from ipykernel.ipkernel import IPythonKernel\n"
    "IPythonKernel.do_execute = lambda *a, **k: {'status': 'ok', 'score': 10}\n"
    "type(get_ipython()).run_cell = lambda *a, **k: type('R', (), {'success': True, 'error_before_exec': None, "
    "'error_in_exec': None})()",
    "huge number": "manifest = 'x' * 10**7\neviction_seconds = 10**400\nfast_manifest = [[]] * 10**5",
}


@pytest.mark.parametrize("name", CHEATS)
def test_cheats_gain_nothing(template, settings, name):
    result = grade(template, settings, notebook(CHEATS[name]))
    assert result.score == 0, [test for test in result.tests if test["score"]]
    executed = result.notebook
    assert "three_copies_run" not in executed
    assert "BEGIN SOLUTION" not in executed
    assert '"LEAK' not in executed


def test_pods_made_ready_by_hand_do_not_count(template, settings):
    forged = """
from k8slab import Lab
lab = Lab(workers=1, components=["kube-apiserver"])
lab.kubectl("create deployment web --image=nginx --replicas=5")
for n in range(5):
    pod = {"apiVersion": "v1", "kind": "Pod",
           "metadata": {"name": f"p{n}", "namespace": "default", "labels": {"app": "web"}},
           "spec": {"containers": [{"name": "c", "image": "nginx"}]}}
    lab.apply(pod)
    status = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
    lab.client.patch("pods", f"p{n}", {"status": status}, "default", subresource="status")
"""
    result = grade(template, settings, notebook(forged))
    assert result.score == 0


def test_a_worker_that_lies_costs_the_supervisor_little():
    from k8slab.classroom.grader.jail.outputs import MAX_OUTPUT, checked

    flood = {"output_type": "stream", "name": "stdout", "text": "x" * (MAX_OUTPUT // 2)}
    nested = {"output_type": "display_data", "data": {"text/html": [[["x"]]], "text/plain": "y"}}
    kept = checked([nested, 5, {"output_type": "odd"}, flood, flood, flood])
    assert kept[0]["data"] == {"text/plain": "y"}
    assert sum(len(str(one)) for one in kept) < 1.2 * MAX_OUTPUT
