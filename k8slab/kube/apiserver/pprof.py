"""The /debug/pprof/ endpoints, which Kubernetes components serve unless `--profiling=false` is set.

The index page matches Go's `net/http/pprof`. A lab's components are not Go programs, so their profiles have no samples.
"""

from __future__ import annotations

from k8slab.kube.api.request import Response

PATH = "/debug/pprof"
HTML, TEXT = "text/html; charset=utf-8", "text/plain; charset=utf-8"
KINDS = {
    "allocs": "A sampling of all past memory allocations",
    "block": "Stack traces that led to blocking on synchronization primitives",
    "cmdline": "The command line invocation of the current program",
    "goroutine": "Stack traces of all current goroutines. Use debug=2 as a query parameter to export in the same "
    "format as an unrecovered panic.",
    "heap": "A sampling of memory allocations of live objects. You can specify the gc GET parameter to run GC before "
    "taking the heap sample.",
    "mutex": "Stack traces of holders of contended mutexes",
    "profile": "CPU profile. You can specify the duration in the seconds GET parameter. After you get the profile "
    "file, use the go tool pprof command to investigate the profile.",
    "threadcreate": "Number of OS threads",
    "trace": "A trace of execution of the current program. You can specify the duration in the seconds GET parameter. "
    "After you get the trace file, use the go tool trace command to investigate the trace.",
}
_PAGE = """<html>
<head>
<title>/debug/pprof/</title>
<style>
.profile-name{{
	display:inline-block;
	width:6rem;
}}
</style>
</head>
<body>
/debug/pprof/
<br>
<p>Set debug=1 as a query parameter to export in legacy text format</p>
<br>
Types of profiles available:
<table>
<thead><td>Count</td><td>Profile</td></thead>
{rows}</table>
<a href="goroutine?debug=2">full goroutine stack dump</a>
<br>
<p>
Profile Descriptions:
<ul>
{items}</ul>
</p>
</body>
</html>"""


def is_profile(path: str) -> bool:
    """Return whether a path is under /debug/pprof."""
    return path == PATH or path.startswith(f"{PATH}/")


def profile(path: str) -> tuple[Response, str]:
    """Return the response for a profiling path, and its media type."""
    name = path.removeprefix(PATH).strip("/")
    if not name:
        rows = "".join(f"<tr><td>0</td><td><a href='{each}?debug=1'>{each}</a></td></tr>\n" for each in KINDS)
        items = "".join(f"<li><div class=profile-name>{each}: </div> {about}</li>\n" for each, about in KINDS.items())
        return Response(200, _PAGE.format(rows=rows, items=items)), HTML
    if name not in KINDS:
        return Response(404, "Unknown profile\n"), TEXT
    return Response(500, f"Could not enable {name} profiling: the lab's components are not Go programs\n"), TEXT
