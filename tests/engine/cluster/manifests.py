"""API servers whose manifests name files: an audit policy, an encryption configuration."""

from k8slab import Lab

POLICY = """apiVersion: audit.k8s.io/v1
kind: Policy
rules:
- {level: Metadata, resources: [{group: "", resources: [secrets]}]}
- {level: None}
"""
MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml"


def audited(mounted=True, **setup):
    """A lab whose API server is asked for an audit log, with or without the volume that brings its files."""
    lab = Lab(workers=0, **setup)
    node = lab.node("control-plane-1")
    node.files["/etc/kubernetes/audit/policy.yaml"] = POLICY
    flags = "- --audit-policy-file=/etc/kubernetes/audit/policy.yaml\n    - --audit-log-path=/var/log/audit/audit.log\n"
    text = node.files[MANIFEST].replace("- --client-ca-file", f"{flags}    - --client-ca-file")
    if mounted:
        for name, path in (("policy", "/etc/kubernetes/audit"), ("log", "/var/log/audit")):
            text = text.replace(
                "    volumeMounts:\n", f"    volumeMounts:\n    - {{mountPath: {path}, name: {name}}}\n"
            )
            text = text.replace("  volumes:\n", f"  volumes:\n  - {{name: {name}, hostPath: {{path: {path}}}}}\n")
    node.files[MANIFEST] = text
    lab.run("60s")
    return lab


SEALED = """apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - aescbc: {keys: [{name: key1, secret: %s}]}
  - identity: {}
"""
READ = (
    "etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt "
    "--key=/etc/kubernetes/pki/etcd/server.key get --print-value-only /registry/{} | head -c 26 | tr -c '[:print:]' ."
)


def with_file(lab, flag, text, wait="60s"):
    """Have the API server of a lab read a file in a folder that a volume brings."""
    files = lab.node("control-plane-1").files
    files["/etc/kubernetes/more/file.yaml"] = text
    manifest = files[MANIFEST].replace("- --client-ca", f"- --{flag}=/etc/kubernetes/more/file.yaml\n    - --client-ca")
    mount, volume = (
        "{mountPath: /etc/kubernetes/more, name: more}",
        "{name: more, hostPath: {path: /etc/kubernetes/more}}",
    )
    manifest = manifest.replace("    volumeMounts:\n", f"    volumeMounts:\n    - {mount}\n")
    files[MANIFEST] = manifest.replace("  volumes:\n", f"  volumes:\n  - {volume}\n")
    lab.run(wait)
