"""The stages of a Pod on its node."""

from __future__ import annotations

STARTING = "starting"
"""The Pod is admitted; its volumes and sandbox are being set up."""
ACTIVE = "active"
"""Containers are started and kept running."""
TERMINATING = "terminating"
"""Containers are being stopped."""
TERMINATED = "terminated"
"""No container is running any more."""
