"""API Priority and Fairness: the default FlowSchemas and PriorityLevelConfigurations.

Follows `staging/src/k8s.io/apiserver/pkg/apis/flowcontrol/bootstrap`. The simulated API server never queues requests.
The objects exist so that learners can read and edit them.
"""

from __future__ import annotations

from k8slab.errors import quote
from k8slab.kube.api.flowcontrol_v1 import (
    ExemptPriorityLevelConfiguration,
    FlowDistinguisherMethod,
    FlowSchema,
    FlowSchemaCondition,
    FlowSchemaSpec,
    GroupSubject,
    LimitedPriorityLevelConfiguration,
    LimitResponse,
    NonResourcePolicyRule,
    PolicyRulesWithSubjects,
    PriorityLevelConfiguration,
    PriorityLevelConfigurationReference,
    PriorityLevelConfigurationSpec,
    QueuingConfiguration,
    ResourcePolicyRule,
    ServiceAccountSubject,
    Subject,
    UserSubject,
)
from k8slab.kube.api.meta_v1 import ObjectMeta

ALL = ("*",)
AUTO_UPDATE = {"apf.kubernetes.io/autoupdate-spec": "true"}
MANAGER, SCHEDULER = "system:kube-controller-manager", "system:kube-scheduler"
EVERYBODY = ("system:unauthenticated", "system:authenticated")

LEVELS = {
    "system": (30, 33, 64, 6),
    "node-high": (40, 25, 64, 6),
    "leader-election": (10, 0, 16, 4),
    "workload-high": (40, 50, 128, 6),
    "workload-low": (100, 90, 128, 6),
    "global-default": (20, 50, 128, 6),
}
"""For each priority level: its concurrency shares, lendable percentage, number of queues and hand size."""
QUEUE_LENGTH = 50


def priority_levels() -> tuple[PriorityLevelConfiguration, ...]:
    """Return the default priority levels: `exempt`, `catch-all` (which rejects) and the queuing levels."""
    exempt = PriorityLevelConfigurationSpec(
        type="Exempt", exempt=ExemptPriorityLevelConfiguration(nominalConcurrencyShares=0, lendablePercent=0)
    )
    refuses = _limited(5, 0, LimitResponse(type="Reject"))
    specs = {"exempt": exempt, "catch-all": refuses}
    for name, (shares, lendable, queues, hand) in LEVELS.items():
        queuing = QueuingConfiguration(queues=queues, handSize=hand, queueLengthLimit=QUEUE_LENGTH)
        specs[name] = _limited(shares, lendable, LimitResponse(type="Queue", queuing=queuing))
    return tuple(PriorityLevelConfiguration(metadata=_metadata(name), spec=spec) for name, spec in specs.items())


def _limited(shares: int, lendable: int, response: LimitResponse) -> PriorityLevelConfigurationSpec:
    limited = LimitedPriorityLevelConfiguration(
        nominalConcurrencyShares=shares, lendablePercent=lendable, limitResponse=response
    )
    return PriorityLevelConfigurationSpec(type="Limited", limited=limited)


def _metadata(name: str) -> ObjectMeta:
    return ObjectMeta(name=name, annotations=AUTO_UPDATE)


def flow_schemas() -> tuple[FlowSchema, ...]:
    """Return the default FlowSchemas in matching order."""
    nodes, accounts = _groups("system:nodes"), _groups("system:serviceaccounts")
    system_accounts = (_account("kube-system", "*"),)
    electors = (*_users(MANAGER, SCHEDULER), *system_accounts)
    leases = _resources("coordination.k8s.io", ("leases",), is_cluster=False)
    elections = leases.replace(verbs=("get", "create", "update"))
    heartbeats = (_resources("", ("nodes", "nodes/status")), leases)
    probes = NonResourcePolicyRule(verbs=("get",), nonResourceURLs=("/healthz", "/readyz", "/livez"))
    return (
        _schema("exempt", "exempt", 1, "", _match_all_rules(_groups("system:masters"))),
        _schema("probes", "exempt", 2, "", PolicyRulesWithSubjects(subjects=EVERYONE, nonResourceRules=(probes,))),
        _schema(
            "system-leader-election",
            "leader-election",
            100,
            "ByUser",
            PolicyRulesWithSubjects(subjects=electors, resourceRules=(elections,)),
        ),
        _schema(
            "system-node-high",
            "node-high",
            400,
            "ByUser",
            PolicyRulesWithSubjects(subjects=nodes, resourceRules=heartbeats),
        ),
        _schema("system-nodes", "system", 500, "ByUser", _match_all_rules(nodes)),
        _schema("kube-controller-manager", "workload-high", 800, "ByNamespace", _match_all_rules(_users(MANAGER))),
        _schema("kube-scheduler", "workload-high", 800, "ByNamespace", _match_all_rules(_users(SCHEDULER))),
        _schema("kube-system-service-accounts", "workload-high", 900, "ByNamespace", _match_all_rules(system_accounts)),
        _schema("service-accounts", "workload-low", 9000, "ByUser", _match_all_rules(accounts)),
        _schema("global-default", "global-default", 9900, "ByUser", _match_all_rules(EVERYONE)),
        _schema("catch-all", "catch-all", 10000, "ByUser", _match_all_rules(EVERYONE)),
    )


def _schema(name: str, level: str, precedence: int, distinguisher: str, rules: PolicyRulesWithSubjects) -> FlowSchema:
    spec = FlowSchemaSpec(
        priorityLevelConfiguration=PriorityLevelConfigurationReference(name=level),
        matchingPrecedence=precedence,
        distinguisherMethod=FlowDistinguisherMethod(type=distinguisher) if distinguisher else None,
        rules=(rules,),
    )
    return FlowSchema(metadata=_metadata(name), spec=spec)


def _groups(*names: str) -> tuple[Subject, ...]:
    return tuple(Subject(kind="Group", group=GroupSubject(name=name)) for name in names)


EVERYONE = _groups(*EVERYBODY)


def _users(*names: str) -> tuple[Subject, ...]:
    return tuple(Subject(kind="User", user=UserSubject(name=name)) for name in names)


def _account(namespace: str, name: str) -> Subject:
    return Subject(kind="ServiceAccount", serviceAccount=ServiceAccountSubject(namespace=namespace, name=name))


def _resources(group: str, resources: tuple[str, ...], is_cluster: bool = True) -> ResourcePolicyRule:
    return ResourcePolicyRule(
        verbs=ALL, apiGroups=(group,), resources=resources, namespaces=ALL, clusterScope=is_cluster or None
    )


def _match_all_rules(subjects: tuple[Subject, ...]) -> PolicyRulesWithSubjects:
    """Return rules that match every request from these subjects."""
    return PolicyRulesWithSubjects(
        subjects=subjects,
        resourceRules=(_resources("*", ALL),),
        nonResourceRules=(NonResourcePolicyRule(verbs=ALL, nonResourceURLs=ALL),),
    )


def dangling(schema: FlowSchema, exists: bool, now: str) -> FlowSchemaCondition:
    """Return a FlowSchema's Dangling condition, which reports whether its priority level is missing."""
    reference = schema.spec.priorityLevelConfiguration if schema.spec is not None else None
    named = quote((reference.name if reference is not None else None) or "")
    text = f"This FlowSchema references the PriorityLevelConfiguration object named {named}"
    return FlowSchemaCondition(
        type="Dangling",
        status="False" if exists else "True",
        reason="Found" if exists else "NotFound",
        message=f"{text} and it exists" if exists else f"{text} but there is no such object",
        lastTransitionTime=now,
    )
