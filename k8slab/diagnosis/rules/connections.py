"""Rules for a Pod that cannot use a Service: each step of the connection is checked in the order of a real request."""

from __future__ import annotations

import re
from typing import Any

from k8slab.diagnosis.commands import create, describe, fix, guess, kubectl, listing, logs
from k8slab.diagnosis.fields import field
from k8slab.diagnosis.findings import Evidence, Finding, because, problem, problems
from k8slab.diagnosis.near_misses import absence, closest, elsewhere, listed, names
from k8slab.diagnosis.rules import dns, network_policies, rbac, storage
from k8slab.diagnosis.rules.addresses import Address, addresses
from k8slab.diagnosis.rules.configuration import LESSON, Value, rewrite, variables
from k8slab.diagnosis.rules.template import Template, declared_ports, is_ready
from k8slab.i18n import _, translate_engine

_ERROR = re.compile(
    r"\berror\b|fatal|emerg|refused|timed? ?out|bad address|resolve|NXDOMAIN|not known|unreachable|fail"
    r'|" 5\d\d |HTTP/1\.1 5',
    re.IGNORECASE,
)
_LOGIN = re.compile(r"NOAUTH|WRONGPASS|authentication failed|access denied for user|invalid password", re.IGNORECASE)
_PASSWORD = re.compile("PASS|PWD")
_LOCAL = ("localhost", "127.0.0.1")


def outgoing(template: Template, pod: Any, stuck: Any = None, log: list[str] | None = None) -> list[Finding]:
    """Return findings for the addresses that a Pod is configured to call but cannot use.

    Configuration can be unused, so an address counts only if the container logs errors or is ``stuck``, or if the
    user asked about this workload.
    """
    view, found = template.view, list[Finding]()
    for container in [stuck] if stuck else pod.spec.containers:
        known = addresses(template, container)
        if not known and not template.is_asked and (pod.spec.serviceAccountName or "default") == "default":
            continue
        lines = view.log(pod, container.name) if log is None else log
        found += rbac.refused(template, pod, container, lines[-6:])
        errors = [line for line in lines[-8:] if _ERROR.search(view.unmasked(line))]
        evidence = logs(pod, container.name, *(line[-50:] for line in errors[-2:]))
        for address in known if errors or stuck or template.is_asked or view.is_trial else ():
            is_used = any(address.host in view.unmasked(line) for line in lines) or not address.value.name
            if address.service in view.graph.objects or is_used or (template.is_asked and not stuck and not lines):
                target = f"{address.host}:{address.port}" if address.port else address.host
                symptom = _("the requests of `{name}` to `{address}` fail").format(
                    name=template.owner.metadata.name, address=target
                )
                found += because(
                    symptom,
                    _connection(template, pod, address, evidence)
                    or _use(template, pod, container, address, errors, evidence),
                )
    return found if stuck is None else problems(found)


def _connection(template: Template, pod: Any, address: Address, evidence: Evidence) -> list[Finding]:
    view, service = template.view, template.view.graph.objects.get(address.service)
    if address.host in _LOCAL:
        return _localhost(template, pod, address, evidence)
    ports = [one.port for one in field(service, "spec.ports", ())]
    port = address.port or next(iter(ports), 80)
    way = view.packet(pod, address.host, port)
    if way is not None and way.arrived:
        return []
    if found := dns.client_settings(template, address, evidence):
        return found
    if service is None:
        return _unknown_name(template, address, evidence) if view.graph.knows("Service") else []
    is_unresolved = way is None or way.hops[-1].action == "unknown"
    if is_unresolved and (found := dns.lookup(view, pod)):
        return found
    if service.spec.type != "ExternalName" and service.spec.clusterIP != "None" and port not in ports:
        cause = _("the Service `{name}` has no port {port}, only {ports}").format(
            name=service.metadata.name, port=port, ports=listed(ports)
        )
        value = address.port_value
        text = (
            re.sub(rf"\b{port}\b", str(ports[0]), value.text)
            if str(port) in value.text
            else _renamed(address, f"{address.host}:{ports[0]}")
        )
        use = fix(_("Connect to the port {port}.").format(port=ports[0]), rewrite(template, value, text))
        return [
            problem(
                value.source,
                value.path,
                cause,
                "services",
                evidence,
                listing("Service", address.service.namespace, address.service.name),
                use,
            )
        ]
    found = network_policies.to_service(view, pod, service, port) or problems(view.examine(service))
    if found or way is None or way.hops[-1].action == "deny":
        return found
    last, value = way.hops[-1], address.value
    return [
        problem(
            value.source,
            value.path,
            translate_engine(last.detail),
            "services",
            evidence,
            fix(translate_engine(last.remedy)),
        )
    ]


def _renamed(address: Address, host: str) -> str:
    return re.sub(rf"(?<![\w.-]){re.escape(address.host)}(?![\w.-]|://)", host, address.value.text)


def _correction(template: Template, address: Address, cause: str, host: str, *parts: Any) -> list[Finding]:
    value = address.value
    use = host and guess(_("Connect to `{host}`.").format(host=host), rewrite(template, value, _renamed(address, host)))
    origin = value.name and _("The address comes from `{name}`.").format(name=value.name)
    advice = fix(_("Use the name of a Service. From another namespace, that is `NAME.NAMESPACE`."))
    return [problem(value.source, value.path, cause, "dns", origin, *parts, use, advice)]


def _localhost(template: Template, pod: Any, address: Address, evidence: Evidence) -> list[Finding]:
    services = [
        one
        for one in template.view.graph.all("Service", template.namespace)
        if address.port in (port.port for port in one.spec.ports or ())
    ]
    own = [*(template.view.listeners(pod) or ()), *(one.containerPort for one in declared_ports(pod.spec))]
    if address.port in own or not services or not evidence.words:
        return []
    cause = _("`{host}` is the Pod itself, in which nothing listens on the port {port}").format(
        host=address.host, port=address.port
    )
    return _correction(template, address, cause, services[0].metadata.name, evidence)


def _unknown_name(template: Template, address: Address, evidence: Evidence) -> list[Finding]:
    graph, key = template.view.graph, address.service
    cause = _("the namespace `{namespace}` has no Service `{name}`").format(namespace=key.namespace, name=key.name)
    parts = (evidence, listing("Service", key.namespace))
    servers = [
        one for kind in ("Deployment", "StatefulSet", "Pod") if (one := graph.get(kind, key.namespace, key.name))
    ]
    namespace = "" if servers else elsewhere(graph, key)
    similar = "" if servers else closest(key.name, names(graph, "Service", key.namespace), 0.6)
    if namespace or similar:
        host = f"{key.name}.{namespace}" if namespace else address.host.replace(key.name, similar, 1)
        return _correction(template, address, cause, host, *absence(graph, key), *parts)
    if not servers:
        return _correction(template, address, cause, "", *parts)
    server = Template(template.view, servers[0])
    port = address.port or next((one.containerPort for one in declared_ports(server.spec)), 80)
    expose = fix(
        _("Create the Service."), create("v1", key, spec={"selector": server.labels, "ports": [{"port": port}]})
    )
    detail = _("The {kind} `{name}` exists, but only a Service has a DNS name.").format(
        kind=server.owner.kind, name=key.name
    )
    return [problem(key, "", cause, "services", detail, *parts, expose)]


def _use(
    template: Template, pod: Any, container: Any, address: Address, errors: list[str], evidence: Evidence
) -> list[Finding]:
    """Explain the errors of a client that can connect to its Service.

    The server may be failing, refuse the login, or lack data.
    """
    view, service = template.view, template.view.graph.objects.get(address.service)
    if not errors or service is None:
        return []
    if found := problems(view.examine(service)):
        return found
    backend = next(filter(is_ready, view.graph.pods(service)), None)
    if backend is None or (is_ready(pod) and view.listeners(pod) and not view.responds_with_errors(pod)):
        return []
    server = Template(view, backend)
    if not any(_LOGIN.search(view.unmasked(line)) for line in errors):
        return storage.moved_data(server)
    own = [one for one in variables(template, container) if _PASSWORD.search(one.name)]
    theirs = [one for each in server.spec.containers for one in variables(server, each) if _PASSWORD.search(one.name)]
    return (
        [_password(template, own[0], theirs[0], evidence)]
        if own and theirs and not {one.text for one in own} & {one.text for one in theirs}
        else []
    )


def _password(template: Template, own: Value, theirs: Value, evidence: Evidence) -> Finding:
    places = {
        "own": f"{own.source.kind} `{own.source.metadata.name}`",
        "theirs": f"{theirs.source.kind} `{theirs.source.metadata.name}`",
    }
    cause = _(
        "the server refuses the login: `{name}` in the {own} differs from the server's password in the {theirs}"
    ).format(name=own.name, **places)
    detail = (
        _("The two differ only in white space, such as a final newline.")
        if own.text.strip() == theirs.text.strip()
        else ""
    )
    commands = []
    if own.source.kind == theirs.source.kind == "Secret":
        key, value = (
            own.path.removeprefix("data."),
            kubectl(
                "get",
                theirs.source,
                "-o",
                "jsonpath={.data." + theirs.path.removeprefix("data.").replace(".", "\\.") + "}",
            ),
        )
        commands = [
            f"""{kubectl("patch", own.source)} -p '{{"data":{{"{key}":"'$({value})'"}}}}'""",
            *template.restart(),
        ]
    copy = fix(_("Give the client the server's password, and restart its Pods."), commands)
    return problem(own.source, own.path, cause, LESSON, detail, evidence, describe(template.source, own.name), copy)
