"drop --sort-by=memory in `top pods -A -l tier=batch --sort-by=memory --no...`": The answer is a Pod's name, and it is still the right one, because this variant lists the largest Pod first.
