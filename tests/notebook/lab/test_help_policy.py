"""Every public view and explanation follows the lab's help policy."""

import copy
import dataclasses
import pickle
import re
from pathlib import Path

import msgspec
import networkx
import pytest

import k8slab
from k8slab import K8sLabError, Lab
from k8slab.base.sim.deep_copy import Mould
from k8slab.course import Case, Exam
from k8slab.course.exercises.shell import make_shell
from k8slab.explain.diagnosis.help_policy import HelpPolicy
from k8slab.explain.views.display import Display
from k8slab.explain.views.drawing.interactive import INTERACTIVE
from k8slab.notebook.export import replay_page
from k8slab.widgets import object_details
from k8slab.widgets.branches import Branches
from k8slab.widgets.diagram_sender import Projector
from k8slab.widgets.inspection import Inspection
from k8slab.widgets.options import MODES
from k8slab.widgets.pictures import DiagnosisView
from tests.notebook.export.unpacking import all_text
from tests.notebook.terminal.terminal_user import User

MISTAKES = """
create configmap settings --from-literal=MODE=old
create deployment web --image=nginx:1.29 --port=8080
set env deployment web --from=configmap/settings
expose deployment web --port=80 --target-port=8080
run big --image=nginx:1.29 --overrides={"spec":{"nodeSelector":{"disk":"ssd"}}}
create serviceaccount app
create -f role
create rolebinding reader --role=reader --serviceaccount=default:app
create rolebinding namesake --role=reader --user=app
create configmap stuck
patch configmap stuck -p {"metadata":{"finalizers":["example.com/hold"]}}
"""
ROLE = """{"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": "reader"},
"rules": [{"apiGroups": [""], "resources": ["deployments"], "verbs": ["get"]}]}"""
#: Words of the advice on these mistakes, and of the headings that introduce advice.
ADVICE = {
    "scheduler": r"label the node|HOW TO FIX|Fix: ",
    "packet": r"set the Service.{1,6}s targetPort|What to do",
    "diagnosis": r"which no available node has|but the Pods listen on|The fix|Fix \(",
    "access": r"which this rule does not list",
    "namesake": r"Other subjects with this name",
    "pod": r"gets the new value when it restarts",
    "deletion": r"until its finalizers are removed",
    "typo": r"[Dd]id you mean pods",
    "yaml": r"(?i)did you mean .?containers",
    "repeat": r"already run this command",
    # The journal of an exam or an incident includes its cause, which may be a fault or a command.
    "fault-mark": r"close.port\W+(worker-1\W+4711|4711 on worker-1)",
    "command-mark": r"(patch|label) configmaps/settings",
}
#: The hints about the learner's own typing, which are no advice on a fault.
TYPING = {"typo", "yaml", "repeat"}
MARKS = "fault-mark command-mark"
TYPO = "apiVersion: v1\nkind: Pod\nmetadata: {name: typo}\nspec:\n  contaners: []\n"


def with_mistakes(lab):
    lab.namespace = "default"
    for line in MISTAKES.strip().splitlines():
        words = line.replace("-f role", "-f -").split()
        assert not lab.kubectl(words, ROLE, echo=False).exit_code, line
    lab.run("20s")
    lab.kubectl("""patch configmap settings -p '{"data":{"MODE":"new"}}'""", echo=False)
    lab.faults.close_port("worker-1", 4711)
    lab.run("2s")
    return lab


@pytest.fixture(scope="module")
def exam_lab():
    exam = Exam("cka", seed=7, assessment={"minutes": 60, "tasks": 8})
    exam.go(next(one.number for one in exam.tasks if one.domain == "storage"))
    return with_mistakes(exam.lab)


@pytest.fixture(scope="module")
def ordinary():
    return with_mistakes(Lab(workers=2))


def web(lab):
    return f"pod/default/{lab.list('pods', 'default', selector='app=web')[0].metadata.name}"


def contents(value):
    """Return all text in a result: its forms, its widget state and the data behind it."""
    if isinstance(value, networkx.Graph):
        parts = [value.graph, *value.nodes(data=True), *value.edges(data=True)]
    elif isinstance(value, dict):
        parts = value.values()
    elif isinstance(value, list | tuple):
        parts = value
    elif isinstance(value, str | int | float | msgspec.Struct | None) or dataclasses.is_dataclass(value):
        return str(value)
    else:
        names = ("text", "html", "svg", "graph", "asked", "findings", "value", "children", "figure")
        parts = [repr(value), *(getattr(value, name, "") for name in names)]
        parts += [getattr(value, name)() for name in ("get_state", "still") if hasattr(value, name)]
        if hasattr(value, "close") and not isinstance(value, Display):
            text = "\n".join(map(contents, parts))
            value.close()
            return text
    return "\n".join(map(contents, parts))


def attempt(function, *arguments, **options):
    try:
        return function(*arguments, **options)
    except K8sLabError as error:
        return str(error)


def live_view(lab, mode):
    """Return a mode's still picture, and its live drawing at the present and in the past."""
    view = lab.view(mode=mode, selected=web(lab), subject="serviceaccount/app")
    times = (None, lab.clock.now - 1) if mode in INTERACTIVE else ()
    sent = []
    with lab.lock:
        projector = Projector(lab, sent.append)
        projector.enter(mode, "", None)
        projector.leave()
        assert sent or times or mode == "board"
        if mode == "board":
            view.send = lambda content, buffers=None: sent.append(content)
            view._show_marks()
        return [sent, *(view._interactive.draw(past, is_live=True) for past in times), view]


def inspector(lab):
    panel, targets = Inspection(lab), ("pod/default/big", "service/default/web")
    tabs = [value for name, value in vars(object_details).items() if name.isupper() and isinstance(value, str)]
    assert {"why", "scheduler", "diagnosis"} < set(tabs)
    tabs.remove(object_details.DIAGNOSIS)
    with lab.lock:
        cards = [panel.card(target, None) for target in targets]
        return cards + [panel.answer({"target": targets[0], "what": tab, "typed": "ls"}) for tab in tabs]


def explain(lab):
    decision = lab.explain("pod/big", node="worker-1")
    return decision, decision.source.explain(), decision.source.ask(-1, "worker-1"), decision.live()


def traffic(lab):
    """Return a load's first picture and a later one. A load's chart marks only what happens while it runs."""
    fork = lab.fork()
    load = fork.traffic("svc/web", rps=1)
    fork.run("1s")
    fork.faults.close_port("worker-1", 4711)
    fork.kubectl("label configmap settings late=yes", echo=False)
    fork.run("1s")
    return contents(load), fork.loads


def terminal(lab):
    user = User(lab.fork())
    lines = ("help", "kubectl get pdos", "kubectl delete configmap stuck --timeout=4s")
    return [user.type(line) for line in lines]


def cells(lab):
    from IPython.utils.capture import capture_output

    shell = make_shell()
    shell.user_ns["lab"] = lab.fork()
    with capture_output(display=False) as output:
        for cell in ("kubectl get pdos", "kubectl delete configmap stuck --timeout=1s", TYPO):
            shell.run_cell(cell)
        for cell in ("kubectl create namespace twice", "helm create chart", "helm install twice ./chart") * 2:
            shell.run_cell(cell)
    return output.stdout, output.stderr


#: The advice that each mode of the live view gives on an ordinary lab.
BY_MODE = {
    **dict.fromkeys(("traffic", "owners", "control-plane", "request-path", "etcd"), ""),
    **dict.fromkeys(("board", "chart"), MARKS),
    **{"map": "diagnosis", "pod": "pod", "access": "access namesake", "reachability": "packet"},
}
#: The members of `Lab` that show something, each with a call and the advice that it gives on an ordinary lab.
VIEWS = {
    "access": (lambda lab: lab.access("serviceaccount/app"), "access namesake"),
    "at": (lambda lab: lab.at()._repr_mimebundle_(), ""),
    "browser": (lambda lab: lab.fork().browser("svc/web").page, "packet"),
    "chaos": (lambda lab: attempt(lab.chaos, "svc/web", fixes=False), "diagnosis"),
    "charts": (lambda lab: lab.charts(), MARKS),
    "compare": (lambda lab: lab.compare(lab.fork()), ""),
    "compare_profiles": (lambda lab: lab.compare_profiles(ROLE, None, "MostAllocated", 1, timeout="1s"), ""),
    "diff": (lambda lab: lab.diff(lab.now - 22), ""),
    "explain": (explain, "scheduler"),
    "export": (lambda lab: all_text(replay_page(lab)), f"diagnosis {MARKS}"),
    "kubectl": (cells, "typo yaml repeat deletion"),
    "layers": (lambda lab: attempt(lab.layers), ""),
    "map": (lambda lab: lab.map(), "diagnosis"),
    "outages": (lambda lab: attempt(lab.outages, "deployment/web"), ""),
    "packet": (lambda lab: lab.packet("pod/web", "http://web:80"), "packet"),
    "picture": (lambda lab: lab.picture(), ""),
    "reachability": (lambda lab: lab.reachability("default"), "packet"),
    "recovery": (lambda lab: lab.recovery("deployment/web"), MARKS),
    "request_path": (lambda lab: lab.request_path(), ""),
    "shell": (terminal, "typo deletion"),
    "traffic": (traffic, MARKS),
    "view": (inspector, "diagnosis scheduler"),
    "why": (lambda lab: lab.why("pod/big"), "diagnosis"),
    **{f"mode {mode}": (lambda lab, mode=mode: live_view(lab, mode), kinds) for mode, kinds in BY_MODE.items()},
}
#: The ways to request a diagnosis.
REQUESTS = {
    "diagnose": lambda lab: attempt(lab.diagnose, "pod/big", verify=False),
    "diagnose in the terminal": lambda lab: User(lab).type("diagnose pod/big"),
    "why in the terminal": lambda lab: User(lab).type("why pod/big"),
    "the inspector's tab": lambda lab: Inspection(lab).answer({"target": "pod/default/big", "what": "diagnosis"}),
}
#: The members that show one of the views above, or that make copies, which a test below covers.
INDIRECT = "become dock fork loads present stress sweep"
#: The members that explain nothing: they act, give raw data, or create an unrelated lab.
OTHERS = """
apply audit client clock cloud controller controllers delete downloads etcd fail_node faults form from_cluster get
hints_enabled history images install keyboard list load lock metrics node now observe palette patch pause play plugin
recover_node restore run run_until run_until_ready save scheduler serve session settle shutdown_node sliders submit
terminal watch webhook add_files save_files
"""


def advice_in(result):
    text = contents(result)
    return {kind for kind, pattern in ADVICE.items() if re.search(pattern, text)}


def test_every_member_and_mode_is_classified():
    members = {name for name in dir(Lab) if not name.startswith("_")} | {f"mode {mode}" for mode in MODES}
    requested = {"change", "diagnose", "quiz", "walkthrough", "what_if"}
    assert members == {*VIEWS, *requested, *INDIRECT.split(), *OTHERS.split()}


@pytest.mark.parametrize("name", VIEWS)
def test_a_view_gives_advice_only_on_an_ordinary_lab(name, ordinary, exam_lab):
    show, expected = VIEWS[name][0], set(VIEWS[name][1].split())
    assert advice_in(show(ordinary)) == expected
    assert advice_in(show(exam_lab)) == set()
    if expected:
        counted, requests = ordinary.fork(), []
        counted._help = counted._help.counted(requests.append)
        assert (advice_in(show(counted)), requests) == (expected & TYPING, [])


@pytest.mark.parametrize("name", REQUESTS)
def test_a_requested_diagnosis_is_counted_once_or_refused(name, ordinary, exam_lab):
    counted, requests = ordinary.fork(), []
    counted._help = counted._help.counted(requests.append)
    assert "diagnosis" in advice_in(REQUESTS[name](counted)) and requests == ["Pod/big"]
    refusal = contents(REQUESTS[name](exam_lab.fork()))
    assert "off during an exam" in refusal and not advice_in(refusal)


def test_a_walkthrough_is_counted_or_refused(ordinary, exam_lab):
    counted, requests = ordinary.fork(), []
    counted._help = counted._help.counted(requests.append)
    assert "counts as a hint" in counted.walkthrough().text and requests == [""]
    assert "off during an exam" in attempt(exam_lab.walkthrough)


def test_a_quiz_is_refused_unless_help_is_free(ordinary, exam_lab):
    counted = ordinary.fork()
    counted._help = counted._help.counted()
    for lab in (counted, exam_lab):
        with pytest.raises(K8sLabError, match="not available during an exam or an incident"):
            lab.quiz()


def test_the_control_plane_view_names_a_fault_only_on_an_ordinary_lab(ordinary):
    lab = ordinary.fork()
    lab.faults.stop("kube-scheduler")
    for is_enabled in (True, False):
        lab.hints_enabled = is_enabled
        assert ("is stopped" in contents(live_view(lab, "control-plane"))) is is_enabled


def test_the_picture_of_a_failed_check_has_marks_only_on_an_ordinary_lab(ordinary, exam_lab):
    for lab, expected in ((ordinary, MARKS), (exam_lab, "")):
        case = Case({})
        case.labs.append(lab)
        assert "web desired" in case.picture() and advice_in(case.picture()) == set(expected.split())


@pytest.fixture(scope="module")
def without_kubelet():
    lab = Lab(workers=1)
    lab.faults.crash("kubelet/worker-1")
    lab.run("1m")
    return lab


#: The views of a chain of causes.
CHAINS = {"why": lambda lab: lab.why("node/worker-1"), "export": lambda lab: all_text(replay_page(lab))}


@pytest.mark.parametrize("name", CHAINS)
@pytest.mark.parametrize("mode", ["on", "counted", "off"])
def test_a_chain_of_causes_starts_with_the_fault_only_on_an_ordinary_lab(without_kubelet, name, mode):
    lab = without_kubelet.fork()
    lab._help = HelpPolicy(mode)
    text = contents(CHAINS[name](lab))
    assert "node-lifecycle-controller" in text and ("crash kubelet/" in text) == (mode == "on")


def test_an_exam_keeps_the_observations(exam_lab):
    decision = exam_lab.explain("pod/big")
    assert "didn't match Pod's node affinity/selector" in decision.text and "REJECTED BY" in decision.text
    assert "nothing is listening on port 8080" in exam_lab.packet("pod/web", "http://web:80").text


def test_an_exam_does_not_say_which_weight_would_win(ordinary):
    lab = ordinary.fork()
    lab.kubectl("taint node worker-1 slow:PreferNoSchedule", echo=False)
    lab.kubectl("taint node worker-2 slow:PreferNoSchedule", echo=False)
    busy = lab.get(web(lab).replace("/default", "")).spec.nodeName
    lab.kubectl(f"taint node {busy} slow-", echo=False)
    lab.kubectl("run small --image=nginx:1.29", echo=False)
    lab.run("1s")
    other = next(name for name in ("worker-1", "worker-2") if name != lab.get("pod/small").spec.nodeName)
    for is_enabled in (True, False):
        lab.hints_enabled = is_enabled
        text = contents(lab.explain("pod/small", node=other))
        assert "behind" in text and ("Weight to win" in text) == ("it would win" in text) == is_enabled


def copies(lab):
    yield from (lab.fork(), lab.fork(at="1s"), copy.copy(lab), copy.deepcopy(lab), Mould(lab).cast())
    branches, seen, other = Branches(lab), [], Lab(workers=1)
    yield branches[branches.fork(1)]
    yield lab.sweep(lambda fork, n: seen.append(fork), n=[1]).lab(0)
    yield lab.stress(lambda fork: seen.append(fork) or fork.kubectl("create deploy a --image=nginx"), **STRESS).lab
    yield from seen
    other.become(lab.fork())
    yield other


STRESS = {"components": "replicaset", "max_runs": 1}


def test_every_copy_keeps_the_policy_and_counts_in_the_same_record():
    class Record(list):
        def note(self, target):
            self.append(target)

    lab, requests = Lab(workers=1), Record()
    lab.run("2s")
    lab._help = lab._help.counted(requests.note)
    for number, each in enumerate(copies(lab), 1):
        each._help.count("")
        assert len(requests) == number
    assert pickle.loads(pickle.dumps(lab))._help.mode == "counted"
    lab.hints_enabled = False
    assert not any(each.hints_enabled for each in (lab.fork(), lab.fork(at="1s"), pickle.loads(pickle.dumps(lab))))
    lab.become(Lab(workers=1))
    assert not lab.hints_enabled
    lab.hints_enabled = True
    assert lab._help.mode == "counted"


def test_a_diagnosis_that_refreshes_counts_once(ordinary):
    lab, requests = ordinary.fork(), []
    lab._help = lab._help.counted(requests.append)
    view = lab.diagnose("pod/web", verify=False)
    assert isinstance(view, DiagnosisView)
    lab.kubectl("rollout restart deployment web", echo=False)
    lab.run("10s")
    view.update()
    assert len(requests) == 1 and view.target != requests[0]
    view.selected = "pod/big"
    assert requests[1:] == ["Pod/big"]


def test_only_the_policy_runs_the_diagnosis():
    root = Path(k8slab.__file__).parent
    # The policy reaches the engine through the module that chooses between a lab and a twin's dump.
    for module, importer in ((rb"engine", "twin.py"), (rb"twin", "help_policy.py")):
        pattern = re.compile(rb"k8slab\.explain\.diagnosis(\.%s| import .*\b%s)" % (module, module))
        assert [one.name for one in root.rglob("*.py") if pattern.search(one.read_bytes())] == [importer]
