"""The confirmation of a question's answer on a lab that is built anew from the question's own text."""

from k8slab import Lab
from k8slab.explain.analysis.graph import Key
from k8slab.explain.analysis.secret_masking import MASK
from k8slab.kube.api import codec
from k8slab.notebook.lab.quiz.trial import Trial, add_images
from k8slab.notebook.lab.quiz.work import Work


def listed(prompt):
    """Return the objects of a prompt's listing, after its edit."""
    lines = list(prompt.listing)
    if prompt.edit:
        lines[prompt.edit.line - 1 : prompt.edit.line - 1 + prompt.edit.removed] = prompt.edit.added
    return codec.load_documents("\n".join(lines) + "\n")


def measured_anew(question, source, seed):
    """Run a question's experiment on a lab that is no fork, with another seed and the images of the lab `source`."""
    experiment, lab = question.experiment, Lab(workers=3, seed=seed)
    add_images(lab, (one for one in source.cluster.journal.entries if one.kind == "image"))
    if experiment.addon:
        lab.install(experiment.addon, echo=False)
    work = Work(lab)
    work.manifests = dict(question.manifests)
    for key, body in zip(experiment.shown, listed(question.item.prompt), strict=True):
        if MASK not in str(body):
            body["metadata"] |= {"namespace": key.namespace} if key.namespace else {}
            work.manifests[Key(*key)] = body
    trial = Trial(lab, work.manifests, work.labels_for(work.manifests))
    trial.start(experiment)
    return trial.measure(experiment).value
