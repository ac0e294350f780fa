"change --bump-revision 1000000000 to 250000000 in `etcdutl snapshot restore /opt/backup.db --data-...`": Any large increase keeps the revision from going backwards.
"change --bump-revision 1000000000 to 4000000000 in `etcdutl snapshot restore /opt/backup.db --data-...`": Any large increase keeps the revision from going backwards.
