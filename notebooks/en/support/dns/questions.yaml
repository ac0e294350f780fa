outside-name:
  question: "`client` requests a page from `example.com`. How many different names does it look up before it gets an IP address?"
  choices:
  - text: One
    why: The Pod does not know that `example.com` is already a fully qualified name.
  - text: Two, one inside the cluster and one outside
    why: There are three search domains, and the Pod tries each of them.
  - text: Four
    right: true
    why: It tries the name with each of the three search domains, and then on its own.

no-coredns:
  question: CoreDNS is down, and everything else is running. What happens when `client` connects to `web`?
  choices:
  - text: It works, because the client remembers the IP address
    why: The client does not cache DNS answers. It looks the name up each time.
  - text: It fails, both by name and by IP address
    why: Routing to the cluster IP does not depend on DNS.
  - text: It fails by name, but works by IP address
    right: true
    why: Name resolution and routing are separate. CoreDNS only resolves names.
