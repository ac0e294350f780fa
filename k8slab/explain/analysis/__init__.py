"""What the diagnosis and the chaos experiments share: a model of the application, tests of it, and trials of fixes.

``graph``, ``template``, ``settings``, ``addresses``, ``volumes`` and ``workloads`` are the model, and ``observer`` is
everything that may be read. ``behaviour`` tests what works, and ``trial`` judges a finding's fix by that: it
compares a fixed fork with an unchanged one.
"""
