"""The challenge of lesson 18: notes that survive their Pod."""

from k8slab.course import check

DISK = """
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk}
provisioner: hostpath.csi.k8s.io
"""


@check(
    "What is written into /notes is there in the next Pod",
    answers=("manifest",),
    hint="Which row of the table above survives a new Pod?\n"
    "A volume can name a PersistentVolumeClaim; the claim is an object of its own, with storageClassName: disk.\n"
    "volumes: [{name: notes, persistentVolumeClaim: {claimName: notes}}], and a claim called notes after a line ---.",
)
def survives(case):
    lab = case.lab(workers=2)
    lab.apply(DISK, echo=False)
    lab.apply(case.answer("manifest", str), echo=False)
    case.expect(lab.run_until_ready("2m"), "its Pod is not ready after two minutes: does its claim wait?")
    lab.kubectl("exec deployment/notes -- sh -c 'echo tomatoes > /notes/list'", echo=False)
    lab.kubectl("delete pod -l app=notes --grace-period=1", echo=False)
    lab.run("5s")
    case.expect(lab.run_until_ready("8m"), "after the Pod was replaced there is no ready one")
    found = str(lab.kubectl("exec deployment/notes -- sh -c 'cat /notes/list || true'", echo=False))
    case.expect("tomatoes" in found, "the Pod was replaced, and the notes are gone")
