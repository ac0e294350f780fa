"""The challenge: store files on a volume that outlasts the Pod."""

from k8slab.course import check

DISK = """
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: disk
provisioner: ebs.csi.aws.com
"""


@check("Files in /notes survive when the Pod is replaced", answers=("manifest",))
def survives(case):
    lab = case.lab(workers=2)
    lab.apply(DISK, echo=False)
    case.apply(lab)
    case.expect(
        lab.run_until_ready("2m"),
        "the Pod is not ready after two minutes",
        hint="Define the claim in the same cell, with `storageClassName: disk`. Its name must match `claimName`.",
    )
    lab.kubectl("exec deployment/notes -- sh -c 'echo tomatoes > /notes/list'", echo=False)
    lab.kubectl("delete pod -l app=notes --grace-period=1", echo=False)
    lab.run("5s")
    case.expect(lab.run_until_ready("8m"), "the replacement Pod does not become ready")
    case.expect(
        "tomatoes" in lab.kubectl("exec deployment/notes -- cat /notes/list", echo=False).stdout,
        "the files were lost when the Pod was replaced",
        hint="Replace `emptyDir` with `persistentVolumeClaim`, as in the guestbook's `data` volume.",
    )
