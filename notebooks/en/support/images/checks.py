"""The challenge: an image that runs as a user other than root."""

from k8slab.course import check, observe

IMAGE = "site:4"


def with_image(case):
    lab = case.replay()
    is_built = lab.node("control-plane-1").run(f"docker inspect {IMAGE}").exit_code == 0
    case.expect(is_built, "there is no image site:4", "Add `USER` to `site/Dockerfile`, and build it with the new tag.")
    return lab


@check("The image site:4 runs as a user other than root", answers=("journal",))
def user(case):
    lab = with_image(case)
    lab.node("control-plane-1").run(f"kind load docker-image {IMAGE}")
    lab.kubectl(f"run user-check --image={IMAGE} --restart=Never --command -- id -u", echo=False)
    lab.run("15s")
    found = lab.kubectl("logs user-check", echo=False).stdout.strip()
    hint = "Add a line such as `USER 1000` to the end of the Dockerfile, and build the image again."
    case.expect(found.isdigit(), "a container of site:4 does not start", hint)
    case.expect(found != "0", "a container of site:4 runs as root", hint)


@check("The Deployment serves the page from site:4, with runAsNonRoot", answers=("journal",))
def rolled_out(case):
    lab = with_image(case)
    deployment = observe.find(lab, "deployments", "site")
    case.expect(deployment, "there is no Deployment site", "Run the lesson's cells first.")
    template = deployment.spec.template
    name = template.spec.containers[0].image.rpartition("/")[2]  # The image may come from a registry.
    case.expect(name == IMAGE, "the Deployment does not use site:4", "Run `kubectl set image`.")
    contexts = [one.securityContext for one in (template.spec.containers[0], template.spec) if one.securityContext]
    settings = [one.runAsNonRoot for one in contexts if one.runAsNonRoot is not None]
    case.expect(settings[:1] == [True], "the Deployment does not set runAsNonRoot", "Run the `kubectl patch` cell.")
    case.expect(
        all(one.runAsUser is None for one in contexts),
        "the Deployment sets runAsUser",
        "Remove that field, and set the user in the image.",
    )
    case.expect(
        observe.eventually(lab, lambda: observe.rolled_out(lab, "site"), 90),
        "the rollout does not finish",
        "Load the image after each build, and give `USER` a number other than 0.",
    )
    page = lab.kubectl("exec deployment/site -- wget -qO- localhost:8080", echo=False).stdout
    case.expect("Open until 7" in page, "the Pod does not serve the page", "Keep the Dockerfile's other lines.")
