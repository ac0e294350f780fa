"""The checks of the "Build your own Kubernetes" stages, which each lesson and its exercise import."""
