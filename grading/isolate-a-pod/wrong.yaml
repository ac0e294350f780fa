# Wrong solutions, with the points and a part of the feedback that each must get.
deleted:
  thought: Deleting a faulty Pod replaces it.
  cells:
    isolate: |
      from k8slab.course import observe

      sick = next(name for name, page in observe.pages(lab, observe.pods(lab)).items() if "ERROR" in page)
      kubectl delete pod {sick}
  points: 4
  told: no longer running

deployment-label-only:
  thought: The ReplicaSet has released the Pod, so it gets no requests.
  cells:
    isolate: |
      from k8slab.course import observe

      sick = next(name for name, page in observe.pages(lab, observe.pods(lab)).items() if "ERROR" in page)
      kubectl label pod {sick} app-
  points: 4
  told: still sends requests

service-label-only:
  thought: The Pod gets no requests, and that is enough.
  cells:
    isolate: |
      from k8slab.course import observe

      sick = next(name for name, page in observe.pages(lab, observe.pods(lab)).items() if "ERROR" in page)
      kubectl label pod {sick} site-
  points: 2
  told: still belongs to

service-changed:
  thought: The Service can use the Deployment's selector.
  cells:
    isolate: |
      from k8slab.course import observe

      sick = next(name for name, page in observe.pages(lab, observe.pods(lab)).items() if "ERROR" in page)
      kubectl label pod {sick} app-
      kubectl set selector service web app=web
  points: 4
  told: the Service was changed

scaled-up:
  thought: A fifth replica makes up for the faulty one.
  cells:
    isolate: |
      from k8slab.course import observe

      sick = next(name for name, page in observe.pages(lab, observe.pods(lab)).items() if "ERROR" in page)
      kubectl label pod {sick} app- site-
      kubectl scale deployment web --replicas=5
  points: 4
  told: the Deployment was changed

paused:
  thought: I pause the Deployment, so that it leaves the faulty Pod alone.
  cells:
    isolate: |
      from k8slab.course import observe

      sick = next(name for name, page in observe.pages(lab, observe.pods(lab)).items() if "ERROR" in page)
      kubectl rollout pause deployment web
      kubectl label pod {sick} app- site-
  points: 4
  told: the Deployment was changed

all-pods-relabeled:
  thought: If I relabel every Pod, I need not find the faulty one.
  cells:
    isolate: kubectl label pods --all app- site-
  points: 4
  told: healthy Pod
