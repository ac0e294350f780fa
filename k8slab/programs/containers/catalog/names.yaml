# What is known of names on Docker Hub beside the images that the other files describe.

official:  # images that are published without an owner
  [
    aerospike, api-firewall, arangodb, archlinux, backdrop, bonita, buildpack-deps, chronograf,
    clearlinux, clojure, composer, convertigo, couchbase, crate, dart, docker, eggdrop, elixir, emqx, erlang, flink,
    fluentd, friendica, gazebo, geonetwork, groovy, haskell, haxe, hitch, hylang, ibmjava, irssi, java, jenkins, jetty,
    jruby, julia, kapacitor, kong, krakend, lightstreamer, liquibase, logstash, mageia, matomo, mediawiki, monica, nats-streaming, neo4j, neurodebian, notary, odoo, open-liberty, oraclelinux, orientdb, owncloud, percona,
    photon, plone, postfixadmin, pypy, r-base, rakudo-star, redmine, rocket.chat, ros, sapmachine, satosa, scratch,
    silverpeas, spark, spiped, storm, swift, swipl, telegraf, tomee, unit, varnish, vault, websphere-liberty, xwiki,
    yourls, znc,
    celery, django, fsharp, glassfish, iojs, mono, nuxeo, opensuse, piwik, rails, sentry, thrift
  ]

missing:  # names that people take for official ones, and that nobody publishes
  [
    apache, apache2, apache-httpd, dotnet, elastic, go, grafana, jdk, kafka, kubernetes, minio,
    mongodb, mssql, nodejs, npm, postgresql, prometheus, python2, python3, rabbit, redis-server, sqlserver
  ]

# The `state` of servers that have no entry, by the last part of an image's name.
state:
  database: [clickhouse, mssql, neo4j, opensearch, postgis, scylla, timescaledb, valkey]
  local: [activemq, activemq-artemis, activemq-classic, jaeger, localstack, mailpit, n8n, qdrant, tempo]
  # These names end an entry's name, but are too general to identify its product.
  "": [server, registry]
