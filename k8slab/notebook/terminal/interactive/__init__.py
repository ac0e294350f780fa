"""The parts of `ShellSession`: a shell on a node that waits for input and for lab time without blocking.

The interpreter cannot be paused, so a script that has to wait is abandoned and later run again. A log stores every
response that the script received and counts its effects, so the replay repeats no query and no effect. Each prompt and
each loop iteration is a checkpoint that replaces the earlier log, which keeps replays short.
"""
