one-of-three:
  question: Only one of three control plane nodes is left. What still works?
  choices:
  - text: Everything, because the last node takes over
    why: Two of three members could take over, because they are a majority. One of three is not.
  - text: "`kubectl get` works, but `kubectl create` fails"
    why: Reads need a quorum too. A lone member cannot know whether its data is up to date.
  - text: "`kubectl` fails, but the shop keeps serving"
    right: true
    why: etcd has no quorum, so the API is unavailable. Running containers do not depend on it.
