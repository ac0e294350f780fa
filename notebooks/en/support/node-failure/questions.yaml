db-after-20-minutes:
  question: The database's node has had no power for 20 minutes. What has happened to `db-0`?
  choices:
  - text: It was replaced on another node after about six minutes
    why: That is what happens to a Deployment's Pods. A StatefulSet is more cautious.
  - text: It was replaced on another node within seconds
    why: It takes about 50 seconds just to detect the failure.
  - text: It is stuck in `Terminating`, with no replacement
    right: true
    why: Only one `db-0` may exist, and the failed node cannot confirm that the old one has stopped.
