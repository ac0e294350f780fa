"""Prometheus and `promtool`. The configured targets are scraped at query time."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Any
from urllib.parse import parse_qs

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.base.sim.timestamps import rfc3339
from k8slab.kube.api import yaml_reader
from k8slab.programs.plugins.apps.monitoring.service_discovery import discovered, permitted, relabelled
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.api_client import ClientInput, Work, list_refusal
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Server, Site, not_implemented
from k8slab.programs.runtime.options import refuse
from k8slab.programs.runtime.origin import Origin, javascript_date
from k8slab.programs.runtime.plugin import Env
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
Sample = tuple[dict[str, str], str]
CONFIG = "/etc/prometheus/prometheus.yml"
TOKEN = "/var/run/secrets/kubernetes.io/serviceaccount/token"
NAMESPACE = "/var/run/secrets/kubernetes.io/serviceaccount/namespace"
READY = """\
# HELP prometheus_ready Whether Prometheus startup was fully completed and the server is ready for normal operation.
# TYPE prometheus_ready gauge
prometheus_ready 1
"""
PAGES = {"/-/healthy": "Prometheus Server is Healthy.\n", "/-/ready": "Prometheus Server is Ready.\n"}
API = ("/api/v1/query", "/api/v1/targets", "/api/v1/label/__name__/values", "/api/v1/status/config")
_AGGREGATION = re.compile(r"\s*(count|sum)\s*\((.*)\)\s*")
_SAMPLE = re.compile(r"([a-zA-Z_:][\w:]*)(?:\{(.*)\})?\s+(\S+)")
_LABEL = re.compile(r'(\w+)\s*=\s*"((?:[^"\\]|\\.)*)"')
_SELECTOR = re.compile(r"\s*([a-zA-Z_:][\w:]*)\s*(?:\{(.*)\})?\s*")


def config_of(text: str) -> dict[str, Any]:
    """Parse a configuration. Raises ValueError with Prometheus's error message."""
    try:
        found = yaml_reader.load(text) or {}
    except yaml_reader.YamlError as error:
        raise ValueError(error.reason) from None
    known = {"global", "runtime", "alerting", "rule_files", "scrape_config_files", "scrape_configs", "storage",
    "tracing",
             "remote_write", "remote_read", "otlp"}  # fmt: skip
    if not isinstance(found, dict):
        raise ValueError("yaml: unmarshal errors:\n  line 1: cannot unmarshal !!str into config.plain")
    lines = text.splitlines()
    for key in found:
        if key not in known:
            line = next((at for at, each in enumerate(lines, 1) if each.startswith(f"{key}:")), 1)
            raise ValueError(f"yaml: unmarshal errors:\n  line {line}: field {key} not found in type config.plain")
    return found


def _merged(said: dict[str, str], labels: dict[str, str], honour: bool) -> dict[str, str]:
    """Merge a sample's labels with its target's. In a conflict, `honor_labels` decides which label is kept."""
    if honour:
        return {**labels, **said}
    return {**{f"exported_{name}" if name in labels else name: value for name, value in said.items()}, **labels}


class Scrape:
    """One scrape of all configured targets."""

    def __init__(self, config: dict[str, Any], site: Site, request: HTTPRequest) -> None:
        self.site, self.request = site, request
        self.targets: list[dict[str, Any]] = []
        self.samples: list[tuple[str, Sample]] = []
        self.refusals: list[str] = []
        for job in config.get("scrape_configs") or ():
            for target in self._found(job):
                self._ask(target, bool(job.get("honor_labels")))

    def _found(self, job: dict[str, Any]) -> Iterator[dict[str, str]]:
        """Yield the targets of a job after relabeling."""
        plain = {"job": str(job["job_name"]), "__scheme__": str(job.get("scheme") or "http"),
                 "__metrics_path__": str(job.get("metrics_path") or "/metrics")}  # fmt: skip
        for group in job.get("static_configs") or ():
            given = {name: str(value) for name, value in (group.get("labels") or {}).items()}
            for target in group.get("targets") or ():
                yield from self._kept(job, {**plain, "__address__": str(target), **given})
        ask, own = self.site.ask, str(self.site.files.get(NAMESPACE, ""))
        if ask is None:
            return
        for group in job.get("kubernetes_sd_configs") or ():
            parts, refusals = permitted(group, own, lambda *asked: ask(queries.ListRefusal(*asked)))
            self.refusals += refusals
            for part in parts:
                for target in discovered(part, ask(queries.ClusterView())):
                    yield from self._kept(job, {**plain, **target})

    @staticmethod
    def _kept(job: dict[str, Any], target: dict[str, str]) -> Iterator[dict[str, str]]:
        found = relabelled(target, job.get("relabel_configs") or ())
        if found is not None and found.get("__address__"):
            yield found

    def _ask(self, found: dict[str, str], honour: bool) -> None:
        target, path, scheme = found["__address__"], found.get("__metrics_path__", "/metrics"), found["__scheme__"]
        labels = {name: value for name, value in found.items() if not name.startswith("__")}
        labels = {"instance": target, **labels}
        host, _, port = target.partition(":")
        own = host in ("localhost", "127.0.0.1") and port == "9090"
        answer = Answer(200, READY)
        if not own and self.site.ask is not None and self.request.hops < 4:
            secure = scheme == "https"
            asked = HTTPRequest(path, headers=self._login(), host=host, port=int(port or (443 if secure else 80)),
                                hops=self.request.hops + 1, tls=secure)  # fmt: skip
            answer = Answer(*self.site.ask(queries.Exchange(host, asked.port, asked)))
        up, url = answer.status == 200, f"{scheme}://{target}{path}"
        why = "" if up else (f"server returned HTTP status {answer.status}" if answer.status > 0 else
                             f'Get "{url}": dial tcp: connect: connection refused')  # fmt: skip
        self.targets.append({"labels": labels, "scrapePool": labels["job"], "scrapeUrl": url,
                             "health": "up" if up else "down", "lastError": why,
                             "lastScrape": rfc3339(self.site.wall)})  # fmt: skip
        self.samples.append(("up", (labels, str(int(up)))))
        for line in answer.body.splitlines() if up else ():
            if each := _SAMPLE.fullmatch(line.strip()):
                self.samples.append((each[1], (_merged(dict(_LABEL.findall(each[2] or "")), labels, honour), each[3])))

    def _login(self) -> tuple[tuple[str, str], ...]:
        """Return the header with the Pod's ServiceAccount token, for scraping kubelets and the API server."""
        token = self.site.files.get(TOKEN)
        return (("Authorization", f"Bearer {token}"),) if token else ()

    def query(self, text: str) -> list[dict[str, Any]]:
        """Evaluate a query: a selector, optionally inside `count` or `sum`."""
        outer = _AGGREGATION.fullmatch(text)
        found = _SELECTOR.fullmatch(outer[2] if outer else text)
        if found is None:
            raise ValueError('invalid parameter "query": unknown position: parse error: no expression found in input')
        wanted = dict(_LABEL.findall(found[2] or ""))
        rows = [(labels, value) for name, (labels, value) in self.samples
                if name == found[1] and all(labels.get(key, "") == each for key, each in wanted.items())]  # fmt: skip
        now = self.site.wall / SECOND
        if outer:
            total = len(rows) if outer[1] == "count" else sum(float(value) for _, value in rows)
            return [{"metric": {}, "value": [now, f"{total:g}"]}] if rows else []
        return [{"metric": {"__name__": found[1], **labels}, "value": [now, value]} for labels, value in rows]


class Prometheus:
    """A Prometheus server. `origin` has its command line."""

    def __init__(self, origin: Origin) -> None:
        self.origin = origin

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request."""
        if request.protocol != "http":
            return Answer(-3)
        if request.route in PAGES:
            return Answer(200, PAGES[request.route], (("Content-Type", "text/plain; charset=utf-8"),))
        if request.route == "/metrics":
            return Answer(200, READY)
        if request.route not in API and request.route.startswith(("/api/", "/federate", "/-/quit")):
            return not_implemented("Prometheus", request)
        if request.route == "/api/v1/query" and not _is_simulated(_parameters(request), site.wall):
            notice = "k8slab: only selectors with `=`, `count` and `sum` at the present time are simulated in PromQL\n"
            return Answer(501, not_simulated(notice))
        if request.route not in API:
            title = "Prometheus Time Series Collection and Processing Server"
            return Answer(200, f'<!doctype html>\n<html lang="en"><head><title>{title}</title></head></html>\n')
        path = self.origin.option("config.file") or CONFIG
        text = str(site.files.get(path, ""))
        try:
            if request.route == "/api/v1/status/config":
                return _json_response(200, {"status": "success", "data": {"yaml": text}})
            scrape = Scrape(config_of(text), site, request)
            log = tuple(f"time={javascript_date(site.wall)} {each}" for each in dict.fromkeys(scrape.refusals))
            return _json_response(200, {"status": "success", "data": self._data(request, scrape)})._replace(log=log)
        except ValueError as error:
            return _json_response(400, {"status": "error", "errorType": "bad_data", "error": str(error)})

    def _data(self, request: HTTPRequest, scrape: Scrape) -> Any:
        what = request.route.removeprefix("/api/v1/")
        if what == "targets":
            return {"activeTargets": scrape.targets, "droppedTargets": []}
        if what == "label/__name__/values":
            return sorted({name for name, _ in scrape.samples})
        query = _parameters(request).get("query", "")
        return {"resultType": "vector", "result": scrape.query(query)}


def _parameters(request: HTTPRequest) -> dict[str, str]:
    return {name: values[0] for name, values in parse_qs(request.path.partition("?")[2] or request.body).items()}


def _is_simulated(parameters: dict[str, str], wall: int) -> bool:
    """Return whether a query can be answered. The server keeps no samples, so it knows only the present."""
    text, seconds = parameters.get("query", ""), parameters.get("time", "").partition(".")[0]
    if seconds and not (seconds.isdecimal() and abs(float(seconds) - wall / SECOND) < 60):
        return False
    outer = _AGGREGATION.fullmatch(text)
    found = _SELECTOR.fullmatch(outer[2] if outer else text)
    return not text or (found is not None and not _LABEL.sub("", found[2] or "").strip(", "))


def _json_response(status: int, found: dict[str, Any]) -> Answer:
    return Answer(status, json.dumps(found, separators=(",", ":")), (("Content-Type", "application/json"),))


def command(shell: Context, argv: Argv) -> int:
    """Run `promtool check config FILE`."""
    if argv[1:] and argv[1:3] != ["check", "config"]:
        return refuse(shell, "k8slab: only `promtool check config FILE` is simulated")
    if len(argv) < 4:
        shell.complain("usage: promtool [<flags>] <command> [<args> ...]")
        return 1
    code = 0
    for name in argv[3:]:
        shell.write(f"Checking {name}\n")
        try:
            config_of(str(shell.files[shell.path(name)]))
            shell.write(f" SUCCESS: {name} is valid prometheus config file syntax\n\n")
        except KeyError:
            shell.complain(f"  FAILED: open {name}: no such file or directory\n")
            code = 1
        except ValueError as error:
            shell.complain(f"  FAILED: parsing YAML file {name}: {error}\n")
            code = 1
    return code


def check_permissions(task: ClientInput) -> Work:
    """Log at start-up what service discovery needs to list, and the ServiceAccount may not."""
    text = task.files.get(Origin("", tuple(task.argv)).option("config.file") or CONFIG, "")
    refusals: list[str] = []
    with suppress(ValueError, AttributeError, TypeError):  # A query reports an invalid configuration.
        for job in config_of(str(text)).get("scrape_configs") or ():
            for group in job.get("kubernetes_sd_configs") or ():
                refusals += permitted(group, task.namespace, partial(list_refusal, task.client))[1]
    return Work(lines=tuple(f"time={{javascript}} {each}" for each in dict.fromkeys(refusals)))


def create(origin: Origin, env: Env, program: Program) -> Server:
    """Return the server."""
    return Prometheus(origin)
