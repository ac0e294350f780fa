"""RabbitMQ and its tools."""
