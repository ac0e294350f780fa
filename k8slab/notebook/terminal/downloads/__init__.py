"""Real HTTP downloads. Only `terminal/host_network.py` starts them, because it knows which URLs the user typed."""
