"""The shell libraries of Bitnami's images, as far as the init containers of its charts use them."""

from __future__ import annotations

from k8slab.programs.runtime.program import Program

_LOG = """\
log() { echo "${MODULE:-} $(date +%T.00) $*" >&2; }
info() { log "INFO  ==> $*"; }
warn() { log "WARN  ==> $*"; }
error() { log "ERROR ==> $*"; }
debug() { :; }
"""
_FILES = """\
is_dir_empty() { [ -z "$(ls -A "$1" 2>/dev/null)" ]; }
ensure_dir_exists() { mkdir -p "$1"; }
"""
_LIBRARIES = {"/opt/bitnami/scripts/liblog.sh": _LOG, "/opt/bitnami/scripts/libfs.sh": _LOG + _FILES}


def with_libraries(program: Program) -> Program:
    """Return the program of a Bitnami image with the libraries among its files."""
    return program.but(files={**_LIBRARIES, **program.files})
