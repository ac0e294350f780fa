# The questions of lesson 13. A `why` is shown with the answer: for the choice that was made, and for the right one.
outside-name:
  question: "`client` wants a page from `example.com`. For how many names does it ask, until it has the address?"
  choices:
  - text: "1: `example.com`"
    why: That would be so if the Pod knew that the name is complete.
  - text: "2: first inside the cluster, then outside"
    why: There are three endings for the inside, and each is tried.
  - text: "4"
    right: true
    why: "A name with fewer than five dots (`ndots:5`) is first tried with all three endings."

no-coredns:
  question: "CoreDNS is gone; all else runs. `client` asks `web`, as a minute ago. What happens?"
  choices:
  - text: "It works: it asked before, so it knows the address"
    why: Most programs remember nothing, and ask again each time.
  - text: "It fails, also with the address in place of the name"
    why: The way to the address has not changed. Only nobody tells it any more.
  - text: "It fails by name, and works by address"
    right: true
    why: Names and ways are two things. Only the first is CoreDNS's.
