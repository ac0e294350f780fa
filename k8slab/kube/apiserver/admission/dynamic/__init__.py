"""Dynamic admission control: Common Expression Language (CEL) policies and webhooks."""
