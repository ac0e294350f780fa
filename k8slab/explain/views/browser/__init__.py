"""The pages of `lab.browser`: sanitized, and drawn as text and HTML."""
