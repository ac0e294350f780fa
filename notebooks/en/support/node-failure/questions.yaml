# The questions of lesson 11. A `why` is shown with the answer: for the choice that was made, and for the right one.
db-after-20-minutes:
  question: "Where is `db-0` 20 minutes later?"
  choices:
  - text: On another machine, since minute six
    why: That is where the lost copy of `web` is. A StatefulSet does not do this.
  - text: On another machine, within seconds
    why: Nobody knew within seconds.
  - text: Still `Terminating`, and there is no new one
    right: true
    why: There can be only one `db-0`, and nobody can confirm that the old one is gone.
