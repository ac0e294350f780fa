"""`make release`: builds what a release consists of, and tries it outside the checkout. It uploads nothing."""
