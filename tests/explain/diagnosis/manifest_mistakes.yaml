# Mistakes that a manifest shows by itself, each with a similar correct manifest. The labels are model-labelled.
#   check:         the function that must report `wrong`, and `field` the end of the field that it blames
#   wrong, right:  fields of the container `app` of a Deployment. `pod` has fields of its Pod spec, and `secret` and
#                  `config` the data of a Secret and a ConfigMap that it uses. With `kind`, they are that object's spec.
# The namespace has the Services `db` (5432), `app` (8080) and `secure` (443).
# The namespace `watch` has a Pod with `role: scraper`.
- {check: unsplit_command, field: command, wrong: {command: [npm run start]}, right: {command: [/opt/My App/run]}}
- check: unsplit_command
  field: readinessProbe.exec.command
  wrong: {readinessProbe: {exec: {command: [pg_isready -q]}}}
  right: {args: [npm run start]}
- check: split_script
  field: args[1]
  wrong: {command: [sh, -c], args: [npm, start]}
  right: {command: [sh, -c], args: ['exec npm "$@"', sh, start]}
- check: operator_without_shell
  field: command[2]
  wrong: {command: [npm, ci, "&&", npm, start]}
  right: {command: [/entrypoint.sh, npm, ci, "&&", npm, start]}
- {check: option_with_value, field: "args[0]", wrong: {args: [--port 80]}, right: {args: [--title=My shop]}}
- check: shell_variable
  field: env[1].value
  wrong: {env: [{name: A, value: db}, {name: URL, value: "postgres://${A}/shop"}]}
  right: {env: [{name: A, value: db}, {name: URL, value: "postgres://$(A)/shop"}, {name: PASSWORD, value: a$b}]}
- check: shell_variable
  field: args[0]
  wrong: {env: [{name: A, value: db}], args: [--db=$A]}
  right: {env: [{name: A, value: db}], command: [sh, -c], args: [$A]}
- check: late_reference
  field: env[0].value
  wrong: {env: [{name: URL, value: $(A)/shop}, {name: A, value: db}]}
  right: {env: [{name: URL, value: $$(A)/shop}, {name: A, value: db}]}
- {check: late_reference, field: data.URL, wrong: {config: {A: db, URL: $(A)/shop}}, right: {config: {URL: $(date)}}}
- {check: service_link, field: "args[0]", wrong: {args: ["db:$(DB_PORT)"]}, right: {args: ["db:$(DB_SERVICE_PORT)"]}}
- check: duplicate_variable
  field: env[0]
  wrong: {env: [{name: A, value: x}, {name: A, value: z}]}
  right: {env: [{name: A, value: x}, {name: A, value: "$(A):z"}]}
- check: env_file_as_key
  field: data.app.env
  wrong: {config: {app.env: "HOST=db\nPASSWORD=hunter22\n"}, pod: {volumes: []}}
  right: {config: {OPTIONS: "a=1\nb=2\n", token: abc=, nginx.conf: "a=1\nevents {}"}, pod: {volumes: []}}
- {check: quoted_value, field: data.DB_USER, wrong: {config: {DB_USER: '"shop"'}}, right: {config: {TITLE: '"shop"'}}}
# `printf hunter22 | base64` prints aHVudGVyMjI=, `echo hunter22 | base64` aHVudGVyMjIK.
- {check: unencoded_secret, field: data.PASSWORD, wrong: {secret: {PASSWORD: hunter22}}, right: {secret: {PASSWORD: aHVudGVyMjI=}}}
- {check: secret_with_newline, field: data.PASSWORD, wrong: {secret: {PASSWORD: aHVudGVyMjIK}}, right: {secret: {PEM: YQpiCg==}}}
- check: secret_encoded_twice
  field: data.PASSWORD
  wrong: {secret: {PASSWORD: YUhWdWRHVnlNakk9}}
  right: {secret: {PASSWORD: cGFzc3dvcmQ=}}
- check: database_on_localhost
  field: data.DB_HOST
  wrong: {config: {DB_HOST: localhost}}
  right: {config: {DB_HOST: localhost}, pod: {initContainers: [{name: proxy, image: example/proxy, restartPolicy: Always}]}}
- check: database_on_localhost
  field: data.URL
  wrong: {config: {URL: "jdbc:postgresql://127.0.0.1:5432/shop"}}
  right: {config: {URL: "jdbc:postgresql://127.0.0.1:5432/shop"}, image: "postgres:16"}
- {check: database_with_http, field: data.DB_HOST, wrong: {config: {DB_HOST: "http://db"}}, right: {config: {DB_HOST: "http://app"}}}
- check: service_in_browser
  field: data.VITE_API
  wrong: {config: {VITE_API: "http://app:8080/api"}}
  right: {config: {VITE_API: "http://app.example.org/api", API: "http://app:8080", VITE_NAME: app}}
- {check: pod_ip, field: data.API, wrong: {config: {API: "http://10.244.1.7:80"}}, right: {config: {ALLOW: 10.244.1.7/32}}}
- check: loopback_listener
  field: args[1]
  wrong: {args: [--host, 127.0.0.1]}
  right: {args: ["--listen=127.0.0.1:9090"]}
- check: memory_unit
  field: limits.memory
  wrong: {resources: {limits: {memory: 512m}}}
  right: {resources: {limits: {memory: 107374182400m}}}
- check: liveness_port_name
  field: livenessProbe.httpGet.port
  wrong: {ports: [{name: http, containerPort: 80}], livenessProbe: {httpGet: {port: web}}}
  right: {ports: [{name: http, containerPort: 80}], livenessProbe: {httpGet: {port: http}}}
- check: shared_port
  field: containers[1].ports
  wrong: {pod: {containers: [{name: a, ports: [{containerPort: 53}]}, {name: b, ports: [{containerPort: 53}]}]}}
  right: {pod: {containers: [{name: a, ports: [{containerPort: 53}]}, {name: b, ports: [{containerPort: 53, protocol: UDP}]}]}}
- check: file_without_sub_path
  field: volumeMounts[0]
  wrong: {config: {a.conf: x}, volumeMounts: [{name: config, mountPath: /etc/a.conf}]}
  right: {config: {a.conf: x}, volumeMounts: [{name: config, mountPath: /etc/a.conf, subPath: a.conf}]}
- check: unknown_sub_path
  field: subPath
  wrong: {config: {a.conf: x}, volumeMounts: [{name: config, mountPath: /etc/b.conf, subPath: b.conf}]}
  right: {config: {a.conf: x}, volumeMounts: [{name: config, mountPath: /etc/b.conf, subPath: ./a.conf}]}
- check: hidden_program
  field: volumeMounts[0]
  wrong: {config: {a.conf: x}, command: [python, /app/main.py], volumeMounts: [{name: config, mountPath: /app}]}
  right: {config: {main.py: x}, command: [python, /app/main.py], volumeMounts: [{name: config, mountPath: /app}]}
- check: split_ingress_rule
  kind: Ingress
  field: rules[0]
  wrong: {rules: [{host: shop.test}, {http: {paths: [{path: /}]}}]}
  right: {rules: [{host: shop.test, http: {paths: [{path: /}]}}, {http: {paths: [{path: /}]}}]}
- check: rewrite_drops_path
  kind: Ingress
  annotations: {nginx.ingress.kubernetes.io/rewrite-target: /$2}
  field: paths[0].path
  wrong: {rules: [{http: {paths: [{path: /api(.*)}]}}]}
  right: {rules: [{http: {paths: [{path: /api(/|$)(.*)}]}}]}
- check: rewrite_drops_path
  kind: Ingress
  annotations: {nginx.ingress.kubernetes.io/rewrite-target: /$1}
  field: paths[0].path
  wrong: {rules: [{http: {paths: [{path: "/api/(?:.*)"}]}}]}
  right: {rules: [{http: {paths: [{path: "/api/(?<rest>.*)"}]}}]}
- check: wildcard_path
  kind: Ingress
  field: paths[0].path
  wrong: {rules: [{http: {paths: [{path: /api/*, pathType: Prefix}]}}]}
  right: {rules: [{http: {paths: [{path: /api/*, pathType: ImplementationSpecific}]}}]}
- check: development_server
  field: command
  wrong: {command: [python, manage.py, runserver]}
  right: {command: [python, manage.py, runserver, "0.0.0.0:8080"]}
- check: port_variable
  field: env[0].value
  wrong: {env: [{name: PORT, value: "3000"}]}
  right: {env: [{name: PORT, value: "8080"}]}
- check: skipped_entry_script
  field: command
  wrong: {command: [postgres, -N, "200"], env: [{name: POSTGRES_PASSWORD, value: hunter22}]}
  right: {args: [postgres, -N, "200"], env: [{name: POSTGRES_PASSWORD, value: hunter22}]}
- {check: shell_without_option, field: args, wrong: {args: [sh, wget, web]}, right: {args: [sh, start.sh, web]}}
- check: mongod_without_address
  field: command
  wrong: {image: "mongo:7", command: [mongod, --replSet, rs0]}
  right: {image: "mongo:3.4", command: [mongod, --replSet, rs0]}
- check: hidden_application
  field: volumeMounts[0]
  wrong: {config: {.env: A=1}, volumeMounts: [{name: config, mountPath: /app}]}
  right: {config: {main.py: pass}, volumeMounts: [{name: config, mountPath: /app}]}
- check: unmounted_volume
  field: volumes[0]
  wrong: {pod: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}
  right: {pod: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}, volumeMounts: [{name: data, mountPath: /data}]}
- check: every_minute
  kind: CronJob
  field: spec.schedule
  wrong: {schedule: "* */2 * * *", jobTemplate: &job {spec: {template: {spec: {serviceAccountName: other, containers: []}}}}}
  right: {schedule: "* 9-17 * * *", jobTemplate: *job}
- check: unused_account
  field: serviceAccountName
  wrong: {pod: {serviceAccountName: default}}
  right: {pod: {serviceAccountName: app}}
- check: foreign_annotation
  kind: Ingress
  field: metadata.annotations
  annotations: {ingress.kubernetes.io/rewrite-target: /}
  wrong: {ingressClassName: nginx}
  right: {ingressClassName: haproxy}
- check: https_backend
  kind: Ingress
  field: backend.service.port
  wrong: {ingressClassName: nginx, rules: [{http: {paths: [{backend: {service: {name: secure, port: {number: 443}}}}]}}]}
  right: {ingressClassName: nginx, rules: [{http: {paths: [{backend: {service: {name: app, port: {number: 8080}}}}]}}]}
- check: tls_for_other_host
  kind: Ingress
  field: spec.tls
  wrong: {tls: [{hosts: [shop.test]}], rules: [{host: www.shop.test}]}
  right: {tls: [{hosts: ["*.shop.test"]}], rules: [{host: www.shop.test}]}
- check: split_peer
  kind: NetworkPolicy
  field: ingress[0]
  wrong: {ingress: [{from: [{namespaceSelector: {}}, {podSelector: {matchLabels: {role: scraper}}}]}]}
  right: {ingress: [{from: [{namespaceSelector: {}}, {podSelector: {matchLabels: {app: app}}}]}]}
- check: split_policy_rule
  kind: NetworkPolicy
  field: ingress[1]
  wrong: {ingress: [{from: [{podSelector: {}}]}, {ports: [{port: 5432}]}]}
  right: {egress: [{to: [{podSelector: {}}]}, {ports: [{port: 53, protocol: UDP}]}]}
- check: egress_without_dns
  kind: NetworkPolicy
  field: spec.egress
  wrong: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{podSelector: {}}]}]}
  right: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{namespaceSelector: {}}]}]}
