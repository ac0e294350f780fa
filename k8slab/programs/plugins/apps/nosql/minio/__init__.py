"""MinIO and its client `mc`."""
