"""The API server's handlers, one module for each verb."""
