"""Plug-ins for the Unix and network commands of images."""
