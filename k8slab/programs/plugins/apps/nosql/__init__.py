"""NoSQL stores: MongoDB, Cassandra, Elasticsearch and MinIO."""
