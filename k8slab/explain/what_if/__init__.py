"""What if? The history that a lab would have had with another value in one field or flag."""
