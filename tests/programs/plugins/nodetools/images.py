"""Helpers for the tests of built images."""

from k8slab import Lab

BUILDER = "control-plane-1"
SITE = "FROM nginx:1.29\nCOPY index.html /usr/share/nginx/html/\n"


def sh(lab, line, code=0):
    """Run a command line on the builder, check its exit code, and return all that it printed."""
    result = lab.node(BUILDER).sh(line, echo=False)
    assert result.exit_code == code, result.stdout + result.stderr
    return result.stdout + result.stderr


def build(lab, name, page="one", dockerfile=SITE, command="docker build"):
    """Build an image that serves a page, and return the build's output."""
    lab.faults.write_file(BUILDER, "/root/site/Dockerfile", dockerfile)
    lab.faults.write_file(BUILDER, "/root/site/index.html", page)
    return sh(lab, f"{command} -t {name} site")


def with_site():
    """Return a lab with one worker, in which `site:1` was built but not loaded."""
    lab = Lab(workers=1)
    build(lab, "site:1")
    return lab


def outcome(lab, pod):
    """Return the page that a Pod serves, or the reason why its container waits."""
    status = lab.get(f"pod/{pod}").status
    waiting = status.containerStatuses[0].state.waiting
    return waiting.reason.replace("ImagePullBackOff", "ErrImagePull") if waiting else sh(lab, f"curl -s {status.podIP}")


def run(lab, pod, image, policy=""):
    """Start a Pod, and return its outcome."""
    sh(lab, f"kubectl run {pod} --image={image} {policy and f'--image-pull-policy={policy}'}; sleep 10")
    return outcome(lab, pod)
