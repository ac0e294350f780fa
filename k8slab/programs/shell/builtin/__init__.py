"""The shell's builtin commands."""
