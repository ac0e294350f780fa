# Wrong solutions, with the points and a part of the feedback that each must get.
by-hand:
  thought: Eight replicas are enough, so the autoscaler can go.
  cells:
    repair: |
      kubectl delete hpa shop
      kubectl scale deployment shop --replicas=8
    try: ''
  points: 0
  told: no HorizontalPodAutoscaler

low-maximum:
  thought: Three replicas should be enough.
  cells:
    repair: |
      kubectl set resources deployment shop --requests=cpu=200m
      kubectl delete hpa shop
      kubectl autoscale deployment shop --min=2 --max=3 --cpu=60%
    try: ''
  points: 2
  told: has reached its `maxReplicas`

one-cpu:
  thought: A shop needs power, so each replica requests a whole CPU.
  cells:
    repair: |
      kubectl set resources deployment shop --requests=cpu=1
      kubectl delete hpa shop
      kubectl autoscale deployment shop --min=2 --max=8 --cpu=60%
    try: ''
  points: 0
  told: far above real usage

high-maximum:
  thought: The sale needs only 7 replicas, so the maximum does not matter.
  cells:
    repair: |
      kubectl set resources deployment shop --requests=cpu=200m
      kubectl delete hpa shop
      kubectl autoscale deployment shop --min=2 --max=20 --cpu=60%
    try: ''
  points: 2
  told: up to 20 replicas

always-eight:
  thought: A minimum of 8 is the safest.
  cells:
    repair: |
      kubectl delete hpa shop
      kubectl autoscale deployment shop --min=8 --max=8 --cpu=60%
    try: ''
  points: 2
  told: is 8, not 2

other-image:
  thought: nginx can handle more requests.
  cells:
    repair: |
      kubectl set resources deployment shop --requests=cpu=200m
      kubectl delete hpa shop
      kubectl autoscale deployment shop --min=2 --max=8 --cpu=60%
      kubectl set image deployment/shop shop=nginx:1.29
    try: ''
  points: 0
  told: does not run the image shop:1.0

slow-but-scaled-up:
  thought: One more Pod every five minutes is enough, because my test ended with enough replicas.
  cells:
    repair: |
      kubectl set resources deployment shop --requests=cpu=200m
      kubectl patch hpa shop -p '{"spec": {"maxReplicas": 8, "behavior": {"scaleUp": {"policies": [{"type": "Pods", "value": 1, "periodSeconds": 300}]}}}}'
      kubectl scale deployment shop --replicas=5
      lab.run("20s")
    try: ''
  points: 2
  told: requests fail
