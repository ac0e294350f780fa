"change --replicas 0 to 1 in `kubectl scale deployment till --replicas=0`": The large Pod fits beside one Pod of till.
"drop `lab.run(\"30s\")`": The scheduler places the large Pod first without the wait too.
