"""Rules for a Pod that cannot use a Service: each step of the connection is checked in the order of a real request."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from k8slab.analysis.addresses import Address, addresses, proxied_paths
from k8slab.analysis.assumptions import assuming
from k8slab.analysis.commands import choice, create, fix, guess, listing, logs
from k8slab.analysis.fields import field
from k8slab.analysis.findings import Evidence, Finding, because, problem, problems
from k8slab.analysis.graph import key_of
from k8slab.analysis.near_misses import (
    absence,
    closest,
    elsewhere,
    intended_port,
    is_misspelling,
    is_only_spelling,
    listed,
    names,
)
from k8slab.analysis.observer import Observer
from k8slab.analysis.settings import rewrite
from k8slab.analysis.template import Template, declared_ports, is_ready
from k8slab.containers.assumptions import Fact
from k8slab.diagnosis.rules import client_settings, dns, failed_requests, network_policies, rbac, storage
from k8slab.diagnosis.rules.client_settings import REFUSAL
from k8slab.diagnosis.rules.configuration import LESSON, outdated_values
from k8slab.i18n import _, translate_engine
from k8slab.network.request_trace import PORTS
from k8slab.runtime.exchange import LOOPBACK

_UNREACHED = r"refused|timed? ?out|bad address|resolve|NXDOMAIN|not known|unreachable"
#: The errors of a connection that was not made.
_NO_CONNECTION = re.compile(rf"{_UNREACHED}|connect", re.IGNORECASE)
_SERVER_ERROR = re.compile(r'" 5\d\d |HTTP/1\.1 5')
_ERROR = re.compile(rf"\berror\b|fatal|emerg|fail|{_UNREACHED}|{_SERVER_ERROR.pattern}", re.IGNORECASE)


def errors_of(view: Observer, pod: Any) -> list[str]:
    """Return the failed requests and logins that a running Pod has logged last, and its own server errors."""
    found = []
    for container in pod.spec.containers:
        lines = view.log(pod, container.name)[-3:]
        found += failed_requests.logged(view, pod, lines)
        texts = map(view.unmasked, lines)
        found += [one for one in texts if REFUSAL.search(one) or (_ERROR.search(one) and _NO_CONNECTION.search(one))]
    return found + view.server_errors(pod)


def outgoing(template: Template, pod: Any, stuck: Any = None, log: list[str] | None = None) -> list[Finding]:
    """Return findings for the addresses that a Pod is configured to call but cannot use.

    Configuration can be unused, so an address that the Pod was not seen to call gives only a note. ``stuck`` is the
    container to examine, if it has crashed or does not get ready.
    """
    found: list[Finding] = []
    for container in [stuck] if stuck else pod.spec.containers:
        known = addresses(template, container)
        has_command = (container.command or container.args) and template.namespace != "kube-system"
        if not (known or has_command or template.is_asked or _uses_api(pod, container)):
            continue
        lines = template.view.log(pod, container.name) if log is None else log
        own = rbac.refused(template, pod, container, lines[-6:])
        own += _calls(template, pod, container, known, lines, bool(stuck)) if known else []
        if log is None and not problems(own):
            own += failed_requests.unexplained(template, pod, container, lines)
        found += own
    return found if stuck is None else problems(found)


def _calls(
    template: Template, pod: Any, container: Any, known: list[Address], lines: list[str], is_stuck: bool
) -> Iterator[Finding]:
    view, name = template.view, template.owner.metadata.name
    logged = [line for line in lines[-8:] if _ERROR.search(view.unmasked(line)) or REFUSAL.search(view.unmasked(line))]
    answers = [] if is_stuck else view.server_errors(pod, proxied_paths(template, container))
    errors = [*map(view.unmasked, logged), *answers]
    evidence = logs(pod, container.name, *(line[-50:] for line in logged[-2:]))
    for address in (_with_port(view, one, errors) for one in known):
        names = {"name": name, "address": address.shown}
        if address.host in LOOPBACK:
            causes = _localhost(template, pod, address, errors, evidence)
        else:
            causes = _connection(template, pod, address, evidence)
        if not causes and (causes := _use(template, pod, container, address, errors, evidence)):
            is_quiet = not is_stuck and not answers and view.is_repeating(pod, container.name, logged[-1]) is False
            if is_quiet and not problems(view.examine(view.graph.objects[address.service])):
                symptom = _("earlier requests of `{name}` to `{address}` failed").format(**names)
                detail = _("It no longer logs this error, so it has either recovered or given up.")
                yield from (replace(one, details=(detail,)).note() for one in because(symptom, causes))
                continue
        if causes and _is_called(view, pod, address, errors, is_stuck):
            causes = because(_("the requests of `{name}` to `{address}` fail").format(**names), causes)
            if answers and not logged:
                symptom = _("`{name}` answers with the status {status}").format(name=name, status=answers[0].split()[1])
                causes = [
                    replace(one, evidence=tuple(each for each in one.evidence if each != evidence))
                    for one in because(symptom, causes)
                ]
            yield from (replace(one, client=one.client or key_of(template.owner)) for one in causes)
        elif template.namespace != "kube-system":
            symptom = _(
                "`{name}` is configured with `{address}`, which it was not seen to call, and which does not work"
            )
            yield from (one.note() for one in because(symptom.format(**names), causes))


def _with_port(view: Observer, address: Address, errors: list[str]) -> Address:
    """Complete a failing client's address with its default port: the one in an error, or that of the database."""
    if address.port or not errors:
        return address
    pattern = rf"(?<![\w.-]){re.escape(address.host)}(?::|[^,\n]{{0,25}},? port )(\d{{2,5}})\b"
    ports = [int(one) for one in re.findall(pattern, "\n".join(errors)) if int(one) < 65536]
    if any("database connection" in one for one in errors):
        is_local = address.host in LOOPBACK and "DB" in address.value.name
        services = view.graph.all(*address.service[:2]) if is_local else [view.graph.objects.get(address.service)]
        targets = (one.targetPort for each in services for one in field(each, "spec.ports", ()))
        ports += [one for one in targets if one in (PORTS["mysql"], PORTS["postgres"])]
    return address._replace(port=next(iter(ports), 0))


def _uses_api(pod: Any, container: Any) -> bool:
    words = " ".join((container.image, *(container.command or ()), *(container.args or ())))
    return (pod.spec.serviceAccountName or "default") != "default" or "kubectl" in words


def _is_called(view: Observer, pod: Any, address: Address, errors: list[str], is_stuck: bool) -> bool:
    """Check whether a Pod names a host in an error, waits for it in its command, or is seen to look it up."""
    is_named = any(re.search(rf"(?<![\w.-]){re.escape(address.host)}(?![\w-])", line) for line in errors)
    if is_named or (is_stuck and not address.value.name) or (errors and address.host in LOOPBACK):
        return True
    # A container that has crashed, or a proxy that resolved the name when it started, makes no further lookup.
    is_hidden = is_stuck or address.value.name.startswith("/")
    has_failed = any(pattern.search(line) for pattern in (_NO_CONNECTION, REFUSAL, _SERVER_ERROR) for line in errors)
    has_failed = has_failed or (f"//{address.host}" in address.value.text and any(" 404" in one for one in errors))
    if is_hidden and has_failed and address.service in view.graph.objects:
        return True
    return (bool(errors) or not view.is_quick) and address.host.lower() in view.hosts_called(pod)


def _connection(template: Template, pod: Any, address: Address, evidence: Evidence) -> list[Finding]:
    view, service = template.view, template.view.graph.objects.get(address.service)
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
    if is_unresolved and way is not None and (found := dns.pod_name(view, address, service, evidence)):
        return found
    if service.spec.type != "ExternalName" and service.spec.clusterIP != "None" and port not in ports:
        cause = _("the Service `{name}` has no port {port}, only {ports}").format(
            name=service.metadata.name, port=port, ports=listed(ports)
        )
        value = address.port_value
        right, is_evident = intended_port(service, port)
        replaced = re.sub(rf"\b{port}\b", str(right), value.text)
        text = replaced if str(port) in value.text else _renamed(address, f"{address.host}:{right}")
        # A variable for only the host cannot take a port.
        commands = [] if value.text == address.host else rewrite(template, value, text)
        use = fix(_("Connect to the port {port}.").format(port=right), commands)
        use = choice(f"{address.host}:{right}", is_evident, use)
        source = listing("Service", address.service.namespace, address.service.name)
        return [problem(value.source, value.path, cause, "services", evidence, source, use)]
    found = network_policies.to_service(view, pod, service, port) or problems(view.examine(service))
    if found or way is None or way.hops[-1].action == "deny":
        return found
    last, value = way.hops[-1], address.value
    cause, remedy = translate_engine(last.detail), fix(translate_engine(last.remedy))
    return [problem(value.source, value.path, cause, "services", evidence, remedy)]


def _renamed(address: Address, host: str) -> str:
    return re.sub(rf"(?<![\w.-]){re.escape(address.host)}(?![\w.-]|://)", host, address.value.text)


def _correction(
    template: Template, address: Address, cause: str, host: str, is_evident: bool, *parts: Any
) -> list[Finding]:
    value = address.value
    use = guess(_("Connect to `{host}`.").format(host=host), rewrite(template, value, _renamed(address, host)))
    origin = value.name and _("The address comes from `{name}`.").format(name=value.name)
    advice = fix(_("Use the name of a Service. From another namespace, that is `NAME.NAMESPACE`."))
    fixes = host and choice(host, is_evident, use), advice
    return [problem(value.source, value.path, cause, "dns", origin, *parts, *fixes)]


def _localhost(template: Template, pod: Any, address: Address, errors: list[str], evidence: Evidence) -> list[Finding]:
    every = template.view.graph.all("Service", template.namespace)
    services = [one for one in every if address.port in (port.port for port in one.spec.ports or ())]
    own = [*(template.view.listeners(pod) or ()), *(one.containerPort for one in declared_ports(pod.spec))]
    is_named = is_ready(pod) and any(
        re.search(rf"[: ]{address.port}\b", one) for one in errors if _NO_CONNECTION.search(one)
    )
    if not address.port or address.port in own or not (is_named or (services and errors)):
        return []
    cause = _("`{host}` is the Pod itself, in which nothing listens on the port {port}").format(
        host=address.host, port=address.port
    )
    if not services:
        detail = own and _("The application's ports are {ports}.").format(ports=listed(own))
        found = [problem(address.port_value.source, address.port_value.path, cause, "pods", detail, evidence)]
    else:
        found = _correction(template, address, cause, services[0].metadata.name, len(services) == 1, evidence)
    return [assuming(template.view, pod, "", one, Fact.PORTS, str(address.port)) for one in found]


def _unknown_name(template: Template, address: Address, evidence: Evidence) -> list[Finding]:
    graph, key = template.view.graph, address.service
    cause = _("the namespace `{namespace}` has no Service `{name}`").format(namespace=key.namespace, name=key.name)
    parts = (evidence, listing("Service", key.namespace))
    servers = [
        one for kind in ("Deployment", "StatefulSet", "Pod") if (one := graph.get(kind, key.namespace, key.name))
    ]
    namespace = "" if servers else elsewhere(graph, key)
    others = [] if servers else names(graph, "Service", key.namespace)
    similar = next((one for one in others if is_misspelling(key.name, one)), "")
    is_evident = is_only_spelling(key.name, similar, others)
    # The only Service with the configured port is a good guess, but it may belong to another application.
    serving = [
        one for one in others if address.port in (each.port for each in graph.get(*key[:2], one).spec.ports or ())
    ]
    similar = similar or closest(key.name, others, 0.6) or (serving[0] if len(serving) == 1 else "")
    if namespace or similar:
        host = f"{key.name}.{namespace}" if namespace and not is_evident else address.host.replace(key.name, similar, 1)
        return _correction(template, address, cause, host, is_evident, *absence(graph, key), *parts)
    if not servers:
        return _correction(template, address, cause, "", False, *parts)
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
    if backend is None or (is_ready(pod) and view.listeners(pod) and not view.server_errors(pod)):
        return []
    server = Template(view, backend)
    if not any(map(REFUSAL.search, errors)):
        return storage.moved_data(server) or failed_requests.missing_path(view, address, backend, errors, evidence)
    found = (
        client_settings.refused(template, container, server, errors, evidence)
        or outdated_values(template, pod)
        or outdated_values(server, backend)
        or storage.moved_data(server)
    )
    if found or not any(map(REFUSAL.search, errors[-2:])) or len(addresses(template, container)) > 1:
        return found
    cause = _("`{name}` refuses the login or the database, and no setting explains why").format(
        name=server.owner.metadata.name
    )
    detail = _("A database reads its user, password and name only when it creates its data directory.")
    return client_settings.unset(template, container, server, errors, evidence) or [
        server.problem("", cause, LESSON, detail, evidence)
    ]
