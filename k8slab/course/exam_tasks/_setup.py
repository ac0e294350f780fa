"""Helpers that choose an exam task's random values and build its lab."""

from __future__ import annotations

from random import Random
from typing import TYPE_CHECKING, Any

from k8slab.course.checks.task import filled
from k8slab.errors import K8sLabError

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab

#: The values of one variant.
Own = dict[str, Any]

CONTROL_PLANE = "control-plane-1"
NGINX, BUSYBOX, ECHO = "nginx:1.29", "busybox:1.37", "hashicorp/http-echo:1.0"
_NAMESPACES = "amber basalt cedar delta ember fjord garnet indigo juniper lagoon maple onyx quartz tundra".split()
_APPS = "billing booking catalog checkout gallery inventory ledger orders portal pricing reviews shipping".split()


def values(random: Random, **more: Any) -> Own:
    """Return the random names and numbers that most exam tasks need, merged with `more`.

    They are two namespaces (`ns`, `ns2`), three applications (`app`, `app2`, `app3`), a `port`, a number of `replicas`,
    and a `token` that the candidate cannot guess.
    """
    own: Own = dict(zip(("ns", "ns2"), random.sample(_NAMESPACES, 2), strict=True))
    own |= zip(("app", "app2", "app3"), random.sample(_APPS, 3), strict=True)
    own |= {"port": random.randrange(8010, 8990, 10), "replicas": random.randint(2, 3)}
    return own | {"token": f"k{random.getrandbits(24):06x}"} | more


class Setup:
    """A builder for an exam task's lab. Its methods replace `{name}` with the task's values.

    The lab starts with the namespace `ns`, which is where objects are created unless they name another one.
    """

    def __init__(self, seed: int, own: Own, workers: int = 1, **options: Any) -> None:
        from k8slab.notebook.lab import Lab

        self.lab = Lab(workers=workers, seed=seed, **options)
        self.own = own
        self.kubectl("create namespace {ns}")

    def kubectl(self, *commands: str, stdin: str = "") -> None:
        """Run kubectl commands."""
        for command in commands:
            result = self.lab.kubectl(filled(f"-n {{ns}} {command}", self.own), filled(stdin, self.own), echo=False)
            if result.exit_code:
                raise K8sLabError(f"the task's lab cannot be prepared: {result.stderr}")

    def apply(self, manifest: str) -> None:
        """Create the objects of a manifest."""
        self.kubectl("create -f -", stdin=manifest)

    def sh(self, script: str, node: str = CONTROL_PLANE) -> None:
        """Run a script on a node."""
        result = self.lab.node(filled(node, self.own)).run(filled(script, self.own))
        if result.exit_code:
            raise K8sLabError(f"the task's lab cannot be prepared: {result.stderr}")

    def write(self, path: str, text: str, node: str = CONTROL_PLANE) -> None:
        """Write a file on a node."""
        self.sh(f"mkdir -p {path.rpartition('/')[0]}\ncat > {path} <<'END'\n{text.strip()}\nEND", node)

    def deployment(
        self,
        name: str = "{app}",
        replicas: int = 1,
        image: str = NGINX,
        container: str = "",
        pod: str = "",
        labels: str = "",
        namespace: str = "{ns}",
    ) -> None:
        """Create a Deployment whose Pods have the label `app=NAME` and one container, `main`.

        `container` and `pod` are further fields, and `labels` replaces the label. All are YAML in flow style.
        """
        labels = labels or f"app: {name}"
        template = f"{{metadata: {{labels: {{{labels}}}}}, spec: {_pod_spec(image, container, pod)}}}"
        spec = f"{{replicas: {replicas}, selector: {{matchLabels: {{{labels}}}}}, template: {template}}}"
        self._create("apps/v1", "Deployment", name, labels, spec, namespace)

    def pod(
        self,
        name: str,
        image: str = NGINX,
        container: str = "",
        pod: str = "",
        labels: str = "",
        namespace: str = "{ns}",
    ) -> None:
        """Create a Pod. The arguments are those of `deployment`."""
        self._create("v1", "Pod", name, labels or f"app: {name}", _pod_spec(image, container, pod), namespace)

    def backend(self, name: str, replicas: int = 1) -> None:
        """Create a Deployment that answers every request with its name, and a Service for it on `port`."""
        self.deployment(name, replicas, ECHO, echo(name))
        self.kubectl(f"expose deployment {name} --port={{port}} --target-port=5678")

    def certificate(self, host: str) -> None:
        """Write a self-signed certificate for a host name, and its key, to `/root/tls/`."""
        subject = f"-subj /CN={host} -addext subjectAltName=DNS:{host}"
        self.sh(f"mkdir tls; openssl req -x509 -newkey rsa:2048 -nodes {subject} -keyout tls/tls.key -out tls/tls.crt")

    def done(self, wait: str = "20s") -> Lab:
        """Advance lab time so that the Pods start, and return the lab."""
        self.lab.run(wait)
        return self.lab

    def _create(self, version: str, kind: str, name: str, labels: str, spec: str, namespace: str) -> None:
        metadata = f"{{name: {name}, labels: {{{labels}}}}}"
        manifest = f"apiVersion: {version}\nkind: {kind}\nmetadata: {metadata}\nspec: {spec}"
        self.kubectl(f"-n {namespace} create -f -", stdin=manifest)


def echo(text: str) -> str:
    """Return the YAML container fields that make the `ECHO` image serve `text` on port 5678."""
    return f"args: ['-text={text}'], ports: [{{containerPort: 5678}}]"


def script(text: str) -> str:
    """Return the container field that runs a shell script."""
    quoted = text.replace("'", "''")
    return f"command: [sh, -c, '{quoted}']"


def _pod_spec(image: str, container: str, pod: str) -> str:
    # A short grace period saves the candidate 30 seconds for each Pod whose shell ignores SIGTERM.
    main = f"{{name: main, image: '{image}', {container}}}"
    return f"{{terminationGracePeriodSeconds: 2, containers: [{main}], {pod}}}"
