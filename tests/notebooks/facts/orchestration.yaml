db:
- says: The `IP` column
  output: db +1/1 +Running .* 10\.244\.
shop:
- says: The shop saves an order
  output: order saved
  times: 3
restart:
- says: No, the orders are lost
  output: ORDER LOST
  times: 3
scale:
- says: three IP addresses
  output: shop-\d +1/1 +Running
  times: 3
night:
- says: Nowhere
  output: Terminating .* worker-3
- says: Nowhere
  probe: no_controller_owns_a_pod
declare:
- says: creates a Service for a Deployment
  output: service/db +ClusterIP .* 6379/TCP
repeat:
- says: Five replicas are running on healthy nodes
  output: shop-\S+ +1/1 +Running .* worker-[12]
  times: 5
- says: orders are being saved
  output: order saved
  times: 3
