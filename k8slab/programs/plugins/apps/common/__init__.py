"""Code that several application plug-ins share."""
