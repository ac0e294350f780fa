"""An admission policy that has no binding."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

POLICY = """
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: max-replicas}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], resources: [deployments], operations: [CREATE, UPDATE]}]
  validations: [{expression: "object.spec.replicas <= 5", message: Use at most five replicas.}]
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.kubectl("create namespace shop", echo=False)
    lab.apply(POLICY, echo=False)
    lab.run("5s")
    return lab
