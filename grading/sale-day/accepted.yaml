"change --cpu 60% to 15% in `kubectl autoscale deployment shop --min=2 --max...`": The shop still keeps up with at most 8 replicas, and returns to 2.
"change --max 8 to 7 in `kubectl autoscale deployment shop --min=2 --max...`": The shop still keeps up with at most 8 replicas, and returns to 2.
"change --requests cpu=200m to 50m in `kubectl set resources deployment shop --request...`": The shop still keeps up with at most 8 replicas, and returns to 2.
"drop --cpu=60% in `kubectl autoscale deployment shop --min=2 --max...`": The shop still keeps up with at most 8 replicas, and returns to 2.
"drop `kubectl delete hpa shop`": The existing autoscaler's four replicas handle 100 requests per second.
