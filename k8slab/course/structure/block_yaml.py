"""YAML with literal blocks, for scripts and files that an instructor reads or edits."""

import yaml


class BlockDumper(yaml.SafeDumper):
    """A dumper that writes each string with several lines as a literal block."""

    def represent_scalar(self, tag: str, value: str, style: str | None = None) -> yaml.ScalarNode:
        """Return the node of a scalar."""
        return super().represent_scalar(tag, value, "|" if "\n" in value else style)
