"""The processes that run notebooks, and their caches. This file imports nothing, because those import it too."""
