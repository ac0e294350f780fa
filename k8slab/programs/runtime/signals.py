"""Signals by name, with their numbers."""

SIGNALS = {
    "HUP": 1, "INT": 2, "QUIT": 3, "ILL": 4, "TRAP": 5, "ABRT": 6, "BUS": 7, "FPE": 8, "KILL": 9, "USR1": 10,
    "SEGV": 11, "USR2": 12, "PIPE": 13, "ALRM": 14, "TERM": 15, "STKFLT": 16, "CHLD": 17, "CONT": 18, "STOP": 19,
    "TSTP": 20, "TTIN": 21, "TTOU": 22, "URG": 23, "XCPU": 24, "XFSZ": 25, "VTALRM": 26, "PROF": 27, "WINCH": 28,
    "POLL": 29, "PWR": 30, "SYS": 31,
}  # fmt: skip
NAMES = {number: name for name, number in SIGNALS.items()}
PENDING = "/proc/1/pending"
"""The file used to signal a script that runs as PID 1: writing a signal's name triggers its trap."""
OWN = "/proc/self/pending"
"""The pseudo-file that a background job writes to signal its parent shell. It is never created."""
_SURVIVED = frozenset(SIGNALS[name] for name in "CHLD CONT STOP TSTP TTIN TTOU URG WINCH".split())


def is_fatal(number: int) -> bool:
    """Return whether a signal terminates a process that does not handle it."""
    return number > 0 and number not in _SURVIVED


EVERYBODY = -1
"""The PID that means all processes of a container except PID 1."""
