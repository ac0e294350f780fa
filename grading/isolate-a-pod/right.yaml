# Right solutions that differ from the reference. Each must get all points.
overwrite:
  thought: Other values work as well as no labels.
  cells:
    isolate: |
      from k8slab.course import observe

      sick = next(name for name, page in observe.pages(lab, observe.pods(lab)).items() if "ERROR" in page)
      kubectl label pod {sick} app=debug site=quarantine --overwrite

step-by-step:
  thought: One label at a time, and a label and an annotation for the developers.
  cells:
    isolate: |
      from k8slab.course import observe

      sick = next(name for name, page in observe.pages(lab, observe.pods(lab)).items() if "ERROR" in page)
      kubectl label pod {sick} site-
      lab.run("1m")
      kubectl label pod {sick} app- status=faulty
      kubectl annotate pod {sick} reason=error-page
    look: ''

template-hash:
  thought: The ReplicaSet also selects by pod-template-hash. A second Service is for the developers.
  cells:
    isolate: |
      from k8slab.course import observe

      sick = next(name for name, page in observe.pages(lab, observe.pods(lab)).items() if "ERROR" in page)
      kubectl label pod {sick} pod-template-hash- site- debug=yes
      kubectl expose pod {sick} --name=debug --port=80
