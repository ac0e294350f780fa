"""Jenkins: its first start and its plugin installer."""
