"""The rules of the controllers of ServiceAccounts, certificates, roles, quotas and policies."""

import base64
import json

from k8slab.base.pki import ecdsa, request
from k8slab.base.sim.clock import SECOND
from k8slab.engine.controllers import (
    clusterroleaggregation,
    policystatus,
    resourcequota,
    rootca,
)
from k8slab.engine.controllers.certificates import approving, cleaner, signing
from k8slab.engine.controllers.serviceaccounts import accounts, tokens
from k8slab.engine.controllers.serviceaccounts import cleaner as token_cleaner
from tests.explain.walkthrough.rules.harness import ACTION, Case
from tests.explain.walkthrough.rules.labs import manager_flags, patched, small, thing

CLIENT, KUBELET = "kubernetes.io/kube-apiserver-client", "kubernetes.io/kube-apiserver-client-kubelet"
TOKEN, SIGNER, PERIOD = (
    "kubernetes.io/service-account-token",
    "spec.signerName",
    "--legacy-service-account-token-clean-up-period",
)
USAGES = ["digital signature", "client auth"]
SELECTORS = [{"matchLabels": {"team": "shop"}}]
HOUR = 3600 * SECOND


def emptied(phase):
    start = ["create namespace shop", "1s"] + (["delete namespace shop --wait=false"] if phase == "Terminating" else [])
    return small(*start, "delete serviceaccount/default configmap/kube-root-ca.crt -n shop", "1s")


def editing(name):
    return small("create configmap other", "1s", f"""patch configmap {name} -p '{{"data":{{"ca.crt":"x"}}}}'""", "1s")


def secret(kind):
    return thing("Secret", "token", metadata={"annotations": {"kubernetes.io/service-account.name": "bot"}}, type=kind)


def with_account(kind):
    return small("create serviceaccount bot", "1s", secret(kind), "1s")


def without_account(kind):
    return small("1s", secret(kind), "1s")


def unused_token(period, *lines):
    """Wait for the cleaner's first daily check, a day after the boot."""
    since = patched("configmaps", token_cleaner.TRACKING, {"data": {"since": "2020-01-01"}}, "kube-system")
    account = thing("ServiceAccount", "bot", secrets=[{"name": "token"}])
    flags = manager_flags(legacy_service_account_token_clean_up_period=period)
    wait = ["23h58m", "create configmap mark", "2m"]
    return small(account, secret(TOKEN), since, *lines, *wait, workers=0, flags=flags)


def invalid_token(period):
    return unused_token(period, f"label secret token {token_cleaner.INVALID_SINCE}=2020-01-01")


def csr(signer=CLIENT, usages=USAGES):
    pem = request.make(ecdsa.generate(7), "system:node:new", ("system:nodes",), ())
    spec = {"request": base64.b64encode(pem.encode()).decode(), "signerName": signer, "usages": usages}
    return thing("CertificateSigningRequest", "new", "certificates.k8s.io/v1", spec=spec)


def requested(signer):
    return small("1s", csr(signer), "1s")


def approved(signer, usages=USAGES):
    return small(csr(signer, usages), "1s", "certificate approve new", "1s")


def approved_for(usages):
    return approved(CLIENT, usages)


def decided(kind, wait="1s"):
    command = {"Approved": "certificate approve new", "Denied": "certificate deny new", None: "label csr new a=b"}[kind]
    return small(csr(), "1s", command, wait, workers=0)


def decided_long_ago(kind):
    return decided(kind, "2h")


def kubelet_request(usages):
    return small("1s", csr(KUBELET, usages), "1s")


def requested_by(name):
    roles = [
        "create clusterrole ask --verb=create --resource=certificatesigningrequests",
        "create clusterrolebinding ask --clusterrole=ask --user=jane",
    ]
    roles += ["create clusterrolebinding nodes --clusterrole=cluster-admin --user=ann"]
    return small(
        *roles, "1s", lambda lab: lab.kubectl(f"create -f - --as={name}", json.dumps(csr(KUBELET)), echo=False), "1s"
    )


def aggregating(selectors):
    lines = ["create clusterrole part --verb=get --resource=pods", "label clusterrole part team=shop", "1s"]
    whole = thing(
        "ClusterRole", "whole", "rbac.authorization.k8s.io/v1", aggregationRule={"clusterRoleSelectors": selectors}
    )
    return small(*lines, whole, "1s")


def limited(hard):
    return small(
        thing("ResourceQuota", "few", spec={"hard": hard}), "create configmap a", "1s", "delete configmap a", "1s"
    )


def checking(expression):
    rule = {"apiGroups": ["apps"], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["deployments"]}
    spec = {"matchConstraints": {"resourceRules": [rule]}, "validations": [{"expression": expression}]}
    return small("1s", thing("ValidatingAdmissionPolicy", "few", "admissionregistration.k8s.io/v1", spec=spec), "1s")


CASES = [
    Case(accounts.MISSING, emptied, "status.phase", "Active", "Terminating", "creates ServiceAccount default", ACTION),
    Case(
        rootca.MISSING, emptied, "status.phase", "Active", "Terminating", "creates ConfigMap kube-root-ca.crt", ACTION
    ),
    Case(rootca.DIFFERENT, editing, "", "kube-root-ca.crt", "other", "overwrites ConfigMap kube-root-ca.crt"),
    Case(tokens.FILLED, with_account, "type", TOKEN, "Opaque", "fills Secret token.*ServiceAccount bot"),
    Case(tokens.NO_ACCOUNT, without_account, "type", TOKEN, "Opaque", "deletes Secret token.*does not exist"),
    Case(token_cleaner.UNUSED, unused_token, PERIOD, "1h", "48h", "changes Secret token.*not been used for 1h"),
    Case(token_cleaner.INVALID, invalid_token, PERIOD, "1h", "48h", "deletes Secret token.*invalid for 1h"),
    Case(signing.SIGNED, approved, SIGNER, CLIENT, "example.com/ca", "issues the certificate.*is approved"),
    Case(signing.INVALID, approved_for, "spec.usages", ["server auth"], USAGES, "as Failed.*server auth"),
    Case(signing.UNAPPROVED, requested, SIGNER, CLIENT, KUBELET, "no certificate.*nobody has approved"),
    Case(signing.DENIED, decided, "status.conditions[0].type", "Denied", "Approved", "no certificate.*denied", ACTION),
    Case(signing.OTHER_SIGNER, requested, SIGNER, "example.com/ca", CLIENT, "no built-in signer example.com/ca"),
    Case(approving.APPROVED, requested_by, "spec.username", "ann", "jane", "approves.*allows ann", ACTION),
    Case(
        approving.UNAUTHORIZED, requested_by, "spec.username", "jane", "ann", "does not approve.*not allow jane", ACTION
    ),
    Case(approving.NOT_A_KUBELET, kubelet_request, "spec.usages", ["server auth"], USAGES, "does not approve.*usages"),
    Case(
        cleaner.EXPIRED,
        decided_long_ago,
        "status.conditions[0].type",
        "Denied",
        None,
        "deletes CertificateSigningRequest new",
        ACTION,
    ),
    Case(
        clusterroleaggregation.AGGREGATED,
        aggregating,
        "aggregationRule.clusterRoleSelectors",
        SELECTORS,
        [{"matchLabels": {"team": "bank"}}],
        "rules of ClusterRole whole",
    ),
    Case(
        resourcequota.RECOUNTED,
        limited,
        "spec.hard",
        {"configmaps": "5"},
        {"pods": "5"},
        "use configmaps=1 of the quota configmaps=5",
    ),
    Case(
        policystatus.TYPE_ERROR,
        checking,
        "spec.validations[0].expression",
        "object.replicas < 5",
        "object.spec.replicas < 5",
        "warning",
    ),
]
