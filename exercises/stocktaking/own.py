"""The values that differ for each learner: the team, the port, and the seed for the numbers of Pods."""

TEAMS = ("badgers", "herons", "otters", "voles")


def own(random):
    return {"team": random.choice(TEAMS), "port": random.randrange(8001, 8999), "stock": random.randrange(10**6)}
