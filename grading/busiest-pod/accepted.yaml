"drop --sort-by=memory in `top pods -A -l tier=batch --sort-by=memory --no...`": In the reference's variant, the largest Pod is also listed first, so the answer is the same.
