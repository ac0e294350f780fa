"""The scene: the picture of a walkthrough, which shows who acts, what the API server stores and what runs.

`storyboard.py` says what each step shows, and `layout.py` turns that into shapes, once for browsers and for videos.
"""
