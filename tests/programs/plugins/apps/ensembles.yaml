apiVersion: v1
kind: Secret
metadata: {name: plain}
stringData: {mykey: mydata}
---
apiVersion: v1
kind: Service
metadata: {name: rs}
spec: {clusterIP: None, ports: [{port: 27017}], selector: {app: rs}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: rs}
spec:
  serviceName: rs
  replicas: 2
  selector: {matchLabels: {app: rs}}
  template:
    metadata: {labels: {app: rs}}
    spec:
      containers:
      - {name: mongo, image: "mongo:7.0", command: [mongod, --replSet, rs0, --bind_ip_all], ports: [{containerPort: 27017}]}
---
apiVersion: v1
kind: Service
metadata: {name: ring}
spec: {clusterIP: None, ports: [{port: 9042}], selector: {app: ring}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ring}
spec:
  serviceName: ring
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: ring}}
  template:
    metadata: {labels: {app: ring}}
    spec: {containers: [{name: cassandra, image: "cassandra:5", env: [{name: CASSANDRA_SEEDS, value: ring-0.ring}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: zk-hs}
spec: {clusterIP: None, ports: [{port: 2888, name: server}, {port: 3888, name: election}], selector: {app: zk}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zk}
spec:
  serviceName: zk-hs
  replicas: 3
  selector: {matchLabels: {app: zk}}
  template:
    metadata: {labels: {app: zk}}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      containers:
      - name: zookeeper
        image: registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10
        command: [sh, -c, "start-zookeeper --servers=3 --data_dir=/var/lib/zookeeper/data"]
        readinessProbe: {exec: {command: [sh, -c, "zookeeper-ready 2181"]}, initialDelaySeconds: 10}
        volumeMounts: [{name: data, mountPath: /var/lib/zookeeper}]
      volumes: [{name: data, emptyDir: {}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: replica}
data: {server-id.cnf: "[mysqld]\nserver-id=102\nsuper-read-only\n"}
---
apiVersion: v1
kind: Pod
metadata: {name: replica, labels: {app: mysql}}
spec:
  containers:
  - name: mysql
    image: mysql:5.7
    env: [{name: MYSQL_ALLOW_EMPTY_PASSWORD, value: "1"}]
    volumeMounts: [{name: conf, mountPath: /etc/mysql/conf.d}]
  volumes: [{name: conf, configMap: {name: replica}}]
---
apiVersion: v1
kind: Service
metadata: {name: mysql}
spec: {ports: [{port: 3306}], selector: {app: mysql}}
---
apiVersion: v1
kind: Pod
metadata: {name: blog}
spec:
  containers:
  - name: wordpress
    image: wordpress:6.5-apache
    env: [{name: WORDPRESS_DB_HOST, value: mysql}, {name: WORDPRESS_DB_USER, value: root}, {name: WORDPRESS_DB_NAME, value: mysql}]
    volumeMounts: [{name: html, mountPath: /var/www/html}]
  volumes: [{name: html, emptyDir: {}}]
---
apiVersion: v1
kind: Pod
metadata: {name: writer}
spec:
  containers:
  - name: c
    image: busybox
    command: [sleep, infinity]
    livenessProbe: {exec: {command: [sh, -c, "date >> /tmp/probes"]}, periodSeconds: 5}
