"""The generators that build objects from the flags of `kubectl create KIND`."""
