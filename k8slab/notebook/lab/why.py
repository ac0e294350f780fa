"""`Lab.why` and `Lab.quiz`: the user's questions to the lab and the lab's to the user, behind the help policy."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import SECOND
from k8slab.engine.cluster.gate import locked
from k8slab.notebook.lab.core import Duration
from k8slab.notebook.lab.naming import CommandError, split
from k8slab.notebook.lab.network import Networked

with lazy_imports(globals()):
    from k8slab.base.i18n import _
    from k8slab.notebook.lab.composable import class_for, with_traits
    from k8slab.notebook.lab.lookup import meant

if TYPE_CHECKING:
    from k8slab.explain.analysis.findings import Diagnosis
    from k8slab.explain.analysis.graph import Key
    from k8slab.explain.views.explanations.why import WhyDisplay
    from k8slab.explain.views.quiz.display import Quiz
    from k8slab.explain.why.model import Answer


class Why(Networked):
    """The methods of `Lab` that answer "why?" and that ask questions."""

    def why(
        self,
        target: str = "",
        namespace: str | None = None,
        at: Duration | None = None,
        *,
        source: str | None = None,
        verify: bool = True,
        **traits: Any,
    ) -> WhyDisplay:
        """Explain why an object or a request is as it is, in at most seven steps. The lab does not change.

        If something fails, the last step shows the field that causes it, the line on which you wrote that, and the
        commands that show the same on a real cluster. The cause is tested on a fork.

        Where help is limited, an object gets only the table of its writes, and other questions count as a diagnosis.

        Args:
            target: An object as ``kind/name``, or the URL of a request. The default is the last failure: a refused
                command, a failed request, or else the first problem of the cluster. ``"pod/web"`` is the Pod with that
                name, or else the newest Pod of the workload ``web``, or else the newest Pod whose name starts with
                ``web``.
            namespace: The target's or the source's namespace. The default is ``lab.namespace``.
            at: An earlier lab time for an object, as a string or in seconds. The past has steps, but no cause.
            source: Where the request comes from, as for ``lab.diagnose``.
            verify: Whether to test the cause.
            **traits: The widget's traits, such as ``layout``.

        Returns:
            The answer, with its ``steps`` and its ``cause``.

        Raises:
            K8sLabError: No such object has ever existed in this lab, or the request has no sender.

        Examples:
            >>> lab = Lab()
            >>> _ = lab.kubectl("create deployment web --image=ngnix:1.29", echo=False)
            >>> lab.run("1m")
            >>> cause = lab.why("pod/web").cause
            >>> cause.object, cause.field, cause.value, cause.tested
            ('deployment/web', 'spec.template.spec.containers[0].image', 'ngnix:1.29', True)
        """
        time = None if at is None else self._past(at) / SECOND
        draw = partial(self._why, target, namespace, at, source, verify)
        options = {"namespace": namespace or "", "time": time, "source": source or "", "verify": verify}
        return with_traits("WhyView", self, draw, traits, selected=target, **options)

    @locked
    def quiz(self, count: int = 4, seed: int = 0, **traits: Any) -> Quiz:
        """Ask questions about the objects that you have created. The lab does not change.

        Each answer comes from an experiment with your objects as they are now. You predict a result, predict it after
        one line has changed, find the line that causes a result, or repair a changed line with kubectl.

        Args:
            count: The most questions to ask, from 1 to 50. There are fewer if your objects give no more.
            seed: A whole number that selects the questions. The same lab and seed give the same ones.
            **traits: The widget's traits, such as ``layout``.

        Returns:
            A sequence of questions, each with its ``text``, its ``answer`` and the fork ``lab`` that shows it.
            It prints without the answers, and a notebook asks one question at a time.

        Raises:
            K8sLabError: An argument is invalid, or the lab belongs to an exam or an incident.

        Examples:
            >>> lab = Lab()
            >>> _ = lab.kubectl("create deployment web --image=nginx:1.29 --replicas=3", echo=False)
            >>> lab.run("20s")
            >>> [question] = lab.quiz(count=1)
            >>> "web" in question.text
            True
        """
        from k8slab.explain.views.quiz.display import Quiz
        from k8slab.notebook.lab.quiz_source import checked_numbers, questions_about

        count, seed = checked_numbers(count, seed)
        view = class_for("QuizView", Quiz, traits)
        self._help.request_quiz()
        return view(questions_about(self, count, seed), count, **traits)  # type: ignore[arg-type]

    @locked
    def _why(
        self,
        target: str,
        namespace: str | None,
        at: Duration | None = None,
        source: str | None = None,
        verify: bool = True,
        is_counted: bool = False,
    ) -> WhyDisplay:
        from k8slab.engine.network.request_trace import is_url
        from k8slab.explain.views.explanations.why import WhyDisplay
        from k8slab.notebook.lab.walkthrough_source import SceneSource, display_answer

        time = self.clock.now if at is None else self._past(at)
        key = None
        if target and not is_url(target):
            if source:
                raise CommandError(_("A source needs a URL as the target, such as http://web:80."))
            key = self._object_key(target, namespace)
            answer = self._about_object(key, time, verify)
        elif time < self.clock.now:
            raise CommandError(_("An earlier time needs an object as the target, such as pod/web."))
        else:
            answer = self._about_failure(target, namespace, source, verify, is_counted)
        graph = self._writes(key, time)
        return WhyDisplay(answer, graph, SceneSource(answer.cluster, answer.story), partial(display_answer, self))

    def _diagnosis(
        self,
        target: str | None,
        namespace: str | None,
        verify: bool,
        is_counted: bool = False,
        source: str | None = None,
    ) -> Diagnosis:
        """Return the diagnosis that `diagnose` and `why` both show, if the help policy allows one."""
        from k8slab.explain.why.agreement import joined_diagnosis
        from k8slab.notebook.lab.complaints import complaint_of

        complaint = complaint_of(self, target, namespace, source)
        namespace = namespace or (self.namespace if target else None)
        found = self._help.diagnose(self, target, namespace, verify, is_counted, complaint)  # type: ignore[arg-type]
        return joined_diagnosis(self, found, target, namespace, complaint)  # type: ignore[arg-type]

    def _resolve_target(self, target: str, namespace: str | None) -> str:
        resource, name = split(target, None)
        found = self.client.scheme.resource(resource)
        return f"{resource}/{meant(self.history, found, name, namespace or self.namespace)}"

    def _object_key(self, target: str, namespace: str | None) -> Key:
        from k8slab.explain.analysis.graph import Key

        resource, name = split(self._resolve_target(target, namespace), None)
        found = self.client.scheme.resource(resource)
        return Key(found.kind, (namespace or self.namespace) if found.namespaced else "", name)

    def _about_object(self, key: Key, time: int, verify: bool) -> Answer:
        from k8slab.explain.walkthrough import Walkthrough
        from k8slab.explain.why.answer import about_object
        from k8slab.explain.why.model import Answer
        from k8slab.explain.why.versions import newest

        # The steps name the deciding fields and the faults, which are the cause in an exam or an incident.
        answer = Answer(Walkthrough([], [], []), self.cluster)
        if self._help.shows_causes:
            diagnosis, is_now = None, time == self.clock.now
            if is_now and newest(self.cluster, key) is not None:
                diagnosis = self._diagnosis(str(key), key.namespace or None, verify)
            answer = about_object(self, key, diagnosis, None if is_now else time)  # type: ignore[arg-type]
        remarks = [*self._autoscaling_lines(key, time), *answer.story.remarks]
        return answer._replace(story=answer.story._replace(remarks=remarks))

    def _about_failure(
        self, url: str, namespace: str | None, source: str | None, verify: bool, is_counted: bool
    ) -> Answer:
        """Explain a request, or without a URL the last failure."""
        from k8slab.explain.why.answer import about_cluster, about_refusal, about_request
        from k8slab.notebook.lab.complaints import complaint_of

        complaint = complaint_of(self, url or None, namespace, source)
        # An incident's own commands would give away more than its diagnosis does.
        shows_source = self._help.shows_causes
        answer = None if url or not self._help.gives_hints else about_refusal(self.cluster, shows_source)
        if answer is not None and (answer.causes or self.cluster.server.running):
            if not is_counted:
                self._help.count("")
        else:
            # While the API server is down, the diagnosis may know why it has not answered a command.
            diagnosis = self._diagnosis(url or None, namespace, verify, is_counted=is_counted, source=source)
            about = about_request if url else about_cluster
            found = about(self, complaint, diagnosis, shows_source)  # type: ignore[arg-type]
            answer = found if answer is None or found.causes else answer
        if self._help.counts:
            answer.story.remarks.append(_("This diagnosis counts as a hint."))
        return answer

    def _writes(self, key: Key | None, time: int) -> Any:
        """Return the graph of the writes that led to an object's state. Other questions have an empty one."""
        import networkx

        from k8slab.engine.cluster.causes import cause_graph
        from k8slab.explain.views.explanations.write_reasons import WriteReasons
        from k8slab.explain.why.versions import storage_key

        if key is None:
            return networkx.DiGraph()
        revision = None if time == self.clock.now else self.history.revision_at(time)
        inputs = [entry for entry in (*self.cluster.told, *self.cluster.journal) if entry.time <= time]
        # The inputs name the fault behind a node's failure, which is the cause in an exam or an incident.
        shown = self._help.advice(inputs, [])
        return cause_graph(self.history, WriteReasons(self), storage_key(self.cluster, key), revision, shown)

    def _autoscaling_lines(self, key: Key, time: int) -> list[str]:
        """Say why a node was added and why it stays, if the key is a Node's and the lab has node groups."""
        groups = self.cluster.node_groups
        if groups is None or key.kind != "Node":
            return []
        from k8slab.base.i18n import translate_engine
        from k8slab.engine.cluster.autoscaler.explanation import node_history, node_verdict

        lines = node_history(groups, key.name, time)
        if time == self.clock.now:
            lines += self._help.advice(node_verdict(groups, key.name), [])
        return [translate_engine(line) for line in lines]
