"""Message brokers: Kafka and RabbitMQ."""
