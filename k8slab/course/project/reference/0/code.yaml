# The shop's code. Read it if you like, but do not change it.
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-code
data:
  web.py: |
    """The front end: shows the products and orders that it gets from the API."""
    import json, os, signal, sys, time
    from html import escape
    from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
    from urllib.request import urlopen

    API = os.environ.get("API_URL", "http://api") + "/orders"
    NAME = escape(os.environ.get("SHOP_NAME", "Unnamed shop"))
    VERSION = escape(os.environ.get("VERSION", "1"))
    STYLE = """
    body { margin: 0; font: 15px/1.5 system-ui, sans-serif; background: whitesmoke; color: black }
    header, main, footer { padding: 10px max(16px, 50% - 280px) }
    header { display: flex; justify-content: space-between; align-items: baseline; gap: 16px }
    header, button { background: ACCENT; color: white }
    h1 { margin: 0; font-size: 22px } h2 { margin: 8px 0; font-size: 16px }
    form, li { background: white; border: 1px solid gainsboro; border-radius: 8px; padding: 8px 12px }
    form { display: flex; flex-wrap: wrap; gap: 8px; align-items: end; padding: 12px }
    label { display: grid; flex: 1 1 110px; font-size: 13px }
    input, select, button { box-sizing: border-box; height: 34px; padding: 0 10px; font: inherit; border-radius: 6px }
    input, select { width: 100%; border: 1px solid gray; background: white; color: black }
    button { border: 0; cursor: pointer } ul { margin: 0; padding: 0; list-style: none } li { margin: 4px 0 }
    footer { color: dimgray; font-size: 13px }
    """.replace("ACCENT", "teal" if VERSION == "1" else "rebeccapurple")

    def shop(data):
        options = "".join(f"<option>{escape(one)}</option>" for one in data["products"])
        rows = "".join(f"<li><b>{escape(one['item'])}</b> for {escape(one['customer'])}</li>" for one in data["orders"])
        return f"""<main><h2>Place an order</h2><form method="post" action="/order">
    <label>Product <select name="item">{options}</select></label>
    <label>Your name <input name="customer" maxlength="40" placeholder="Guest"></label><button>Order</button></form>
    <h2>Latest orders</h2><ul>{rows or "<li>No orders yet.</li>"}</ul></main>
    <footer>Front end version {VERSION}, API version {escape(data["version"])}<br>
    Served by {os.environ.get("HOSTNAME")}</footer>"""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            path = self.path.split("?")[0]
            if path == "/":
                self.call_api(None)
            elif path == "/healthz":
                self.reply(200, "<main>ok</main>")
            else:
                self.reply(404, "<main>There is no such page.</main>")

        def do_POST(self):
            self.call_api(self.rfile.read(int(self.headers.get("Content-Length", 0))))

        def call_api(self, order):
            try:
                data = json.loads(urlopen(API, order, timeout=3).read())
            except (OSError, ValueError) as error:
                print(f"{API}: {error}", flush=True)
                return self.reply(503, f"<main><h2>The shop is closed</h2><p>{API}: {escape(str(error))}</p></main>")
            self.reply(200 if order is None else 303, shop(data))

        def reply(self, status, content):
            self.send_response(status)
            self.send_header("Content-Type", "text/html; charset=utf-8")
            if status == 303:
                self.send_header("Location", "/")
            self.end_headers()
            head = f'<!doctype html><html lang="en"><title>{NAME}</title><style>{STYLE}</style>'
            self.wfile.write(f"{head}<header><h1>{NAME}</h1>Version {VERSION}</header>{content}</html>\n".encode())

    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    time.sleep(3)  # The delay stands for the start-up time of a larger application.
    print("The front end is ready", flush=True)
    ThreadingHTTPServer((os.environ.get("BIND", ""), int(os.environ.get("PORT", 8080))), Handler).serve_forever()
  api.py: |
    """The API: stores the orders in Redis."""
    import json, os, signal, socket, sys, time
    from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
    from urllib.parse import parse_qsl, urlencode

    HOST, PORT = os.environ.get("DB_ADDRESS", "db:6379").split(":")
    PASSWORD = os.environ.get("DB_PASSWORD", "")
    VERSION = os.environ.get("VERSION", "1")
    PRODUCTS = ["Coffee", "Tea", "Cocoa"] + ([] if VERSION == "1" else ["Cake"])

    def redis(command):
        login = f"AUTH {json.dumps(PASSWORD, ensure_ascii=False)}\r\n" if PASSWORD else ""
        with socket.create_connection((socket.gethostbyname(HOST), int(PORT)), timeout=2) as connection:
            connection.sendall(f"{login}{command}\r\nQUIT\r\n".encode())
            reply = b""
            while part := connection.recv(65536):
                reply += part
        lines = reply.decode().splitlines() or ["-no reply"]
        for line in lines:
            if line.startswith("-"):
                raise OSError(line[1:])
        return lines

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            if self.path == "/healthz":
                self.reply(200, {"version": VERSION})
            elif self.path in ("/", "/orders"):
                self.orders(None)
            else:
                self.reply(404, {"error": "not found"})

        def do_POST(self):
            form = dict(parse_qsl(self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()))
            self.orders({"item": form.get("item", "Coffee")[:40], "customer": form.get("customer", "Guest")[:40]})

        def orders(self, new):
            try:
                if new:
                    redis("LPUSH orders " + urlencode(new))
                found = [dict(parse_qsl(line)) for line in redis("LRANGE orders 0 19") if line.startswith("item=")]
            except OSError as error:
                print(f"{HOST}:{PORT}: {error}", flush=True)
                return self.reply(503, {"error": f"{HOST}:{PORT}: {error}"})
            self.reply(200, {"version": VERSION, "products": PRODUCTS, "orders": found})

        def reply(self, status, data):
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.end_headers()
            self.wfile.write(json.dumps(data).encode())

    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    time.sleep(3)  # The delay stands for the start-up time of a larger application.
    print("The API is ready", flush=True)
    ThreadingHTTPServer((os.environ.get("BIND", ""), int(os.environ.get("PORT", 8080))), Handler).serve_forever()
