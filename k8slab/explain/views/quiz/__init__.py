"""Quiz questions as HTML that needs no scripts, for the widget, the marking page, printed sheets and the hub.

A stored question may come from a submission, so every text is escaped and no number is trusted to be in range.
"""
