"""Rules for API objects that need no server: defaulting, validation, patch, apply and CEL."""
