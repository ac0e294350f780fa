"""Assignment of log lines to stdout and stderr, for `crictl logs` and `/var/log/pods`."""

from __future__ import annotations

import re
from typing import Any

OWN = ("registry.k8s.io/kube-", "registry.k8s.io/etcd")
"""Image prefixes of the cluster's components, which log everything to stderr."""
_ERROR_LOG = re.compile(
    r"nginx: \[|[\d/]{10} [\d:]{8} \[[a-z]+\] \d+#|(\(\d+\)[^:]*: )?AH\d{5}: |\[[^]]+\] \[\w+:\w+\] "
)
"""Matches the error log lines of nginx and Apache, whose images send them to stderr."""


def streamed(process: Any, image: str, lines: list[tuple[int, str]]) -> list[tuple[int, str, str]]:
    """Tag each of a process's timestamped log lines with `stdout` or `stderr`."""
    said = process.complaints(lines[-1][0]) if lines else ()
    is_own = image.startswith(OWN)
    return [
        (at, line, "stderr" if is_own or (at, line) in said or _ERROR_LOG.match(line) else "stdout")
        for at, line in lines
    ]
