"""The commands, which call the stages in their order. This file imports nothing, so that each starts quickly."""
