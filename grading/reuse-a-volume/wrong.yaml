# Wrong solutions, with the points and a part of the feedback that each must get.
smallest-volume:
  thought: The claim will find the volume with the data.
  cells:
    catalog: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: catalog}
      spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  points: 3
  told: is bound to disk-b, which does not hold its data

spare-volume-deleted:
  thought: Without disk-b, nothing can bind to the wrong volume.
  cells:
    look: kubectl delete pv disk-b
  points: 3
  told: the volume disk-b was deleted

still-released:
  thought: Naming the volume is enough.
  cells:
    release: kubectl get pv
  points: 2
  told: the claim orders is not bound

both-volumes-cleared:
  thought: I make every Released volume available.
  cells:
    release: |
      kubectl patch pv disk-c disk-d -p '{"spec": {"claimRef": null}}'
  points: 4
  told: must stay Released

policy-delete:
  thought: With Delete, a volume is never stuck in Released again.
  cells:
    look: |
      lab.run("30s")
      kubectl patch pv disk-d -p '{"spec": {"persistentVolumeReclaimPolicy": "Delete"}}'
  points: 4
  told: would delete its data

deployment-changed:
  thought: The Deployment can mount the directory itself.
  cells:
    release:
      replace:
      - '### END SOLUTION'
      - |-
        kubectl patch deployment catalog --type=merge -p '{"spec": {"template": {"spec": {"nodeName": "worker-1", "volumes": [{"name": "data", "hostPath": {"path": "/mnt/disk-a"}}]}}}}'
        ### END SOLUTION
  points: 3
  told: was changed
