no-address:
- says: Nothing
  output: shop +traefik +shop.example.com +80 +\d
install:
- says: The Ingress now shows the load balancer's address, 203.0.113.10
  output: (?s)LoadBalancer +\S+ +203\.0\.113\.10.*shop.example.com +203\.0\.113\.10
requests:
- says: the longer path wins
  output: ^shop\napi\n404 page not found
- says: The Pod receives the whole path
  probe: the_pod_receives_the_whole_path
- says: a rule matched, but the backend did not answer
  probe: a_service_without_endpoints_gives_503
- says: instead of a 503
  probe: a_missing_service_gives_503
wrong-class:
- says: Traefik now ignores the Ingress
  output: 404 page not found
task-right-class:
- says: Check the Service's port and endpoints with `kubectl describe ingress`
  output: api:80 \(10\.244\.\S+:5678\)
migrated:
- says: the answers stay the same
  output: public +traefik +203\.0\.113\.10 +True .*\nshop\napi\n
- says: tells `curl` to trust this one
  output: \napi\n
not-attached:
- says: The status 404
  output: 404 page not found
task-backend-down:
- says: A server error, such as the status 503
  output: HTTP/1.1 503
task-apiary:
- says: '`Prefix` compares whole segments'
  output: ^shop\n
task-route-status:
- says: '`Accepted` says whether a route has attached'
  output: NotAllowedByListeners\s+Status. +False\s+Type. +Accepted
what-if-one-listener:
- says: The blog works over HTTP only
  probe: only_the_open_listener_serves_the_blog
