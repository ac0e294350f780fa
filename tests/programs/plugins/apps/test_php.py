"""PHP: scripts as PHP 8 prints them, and pages with their databases."""

import pytest

from k8slab import Lab
from k8slab.programs.plugins.apps.php.command import php
from tests.programs.runtime.sandbox import Sandbox

SAYS = (
    ('$s = "W"; $a = ["k" => ["z" => 5]]; echo "Hi $s {$a[\'k\'][\'z\']} \\$x \\x41\\n";', "Hi W 5 $x A\n"),
    ('var_dump(0.1 + 0.2, "a" == 0, 7 / 2, 6 / 2, "5" + "5.5");',
     "float(0.30000000000000004)\nbool(false)\nfloat(3.5)\nint(3)\nfloat(10.5)\n"),
    ("$a = [1, 2, 3]; $b = $a; $b[] = 4; foreach ($a as &$v) { $v *= 2; } unset($v); echo count($a), join(',', $a);",
     "32,4,6"),
    ("function &f(array &$z) { $z[] = 1; return $z; } $a = []; f($a); f($a); echo count($a);", "2"),
    ("class A { function __construct(private string $n) {} function hi() { return \"hi $this->n\"; } } class B "
     "extends A { function hi() { return strtoupper(parent::hi()); } } echo (new B('z'))->hi();", "HI Z"),
    ("try { throw new InvalidArgumentException('bad', 7); } catch (RuntimeException | LogicException $e) { echo "
     "get_class($e), $e->getMessage(), $e->getCode(); } finally { echo '.'; }", "InvalidArgumentExceptionbad7."),
    ("echo $x; echo 1 / 0;",
     "\nWarning: Undefined variable $x in Command line code on line 1\n\nFatal error: Uncaught DivisionByZeroError: "
     "Division by zero in Command line code:1\nStack trace:\n#0 {main}\n  thrown in Command line code on line 1\n"),
    ("printf('%05d|%-4s|%6.2f|%x', 42, 'ab', 3.14159, 255); echo number_format(1234567.891, 2);",
     "00042|ab  |  3.14|ff1,234,567.89"),
    ("echo json_encode(['a' => 1.0, 'b' => [1, 2], 'c' => null, 'd' => 'x/y']);",
     r'{"a":1,"b":[1,2],"c":null,"d":"x\/y"}'),
    ("echo date('D, d M Y H:i:s', 86400), strtotime('2024-01-02 03:04:05');", "Fri, 02 Jan 1970 00:00:001704164645"),
    ("date_default_timezone_set('Asia/Shanghai'); echo date('c', 0), gmdate(' H:i T e', 0);",
     "1970-01-01T08:00:00+08:00 00:00 GMT UTC"),
    ("new mysqli('db');",
     '\nFatal error: Uncaught Error: Class "mysqli" not found in Command line code:1\nStack trace:\n'
     "#0 {main}\n  thrown in Command line code on line 1\n"),
)  # fmt: skip
"""What the real one prints."""


@pytest.mark.parametrize(("source", "said"), SAYS)
def test_scripts(source, said):
    status, printed = Sandbox(env={"PHP_INI_DIR": "/usr/local/etc/php"}).run(php, "php", "-r", source)
    assert (status, printed.strip()) == (255 if "Fatal" in said else 0, said.strip())


def test_what_would_fill_the_memory_is_said():
    status, said = Sandbox().run(php, "php", "-r", "echo 'a'; $s = str_repeat('a', 1000000000);")
    assert status == 1 and "`texts and arrays of this size` is not simulated" in said


SHOP = """
apiVersion: v1
kind: ConfigMap
metadata: {name: shop}
data:
  index.php: |
    <ul>
    <?php
    $db = new mysqli(getenv('DB_HOST'), 'root', 'pw', 'shop');
    $db->query("create table if not exists visits (id int auto_increment primary key, who varchar(40))");
    $stmt = $db->prepare("insert into visits (who) values (?)");
    $stmt->bind_param("s", $who);
    $who = $_GET['who'] ?? "it's me";
    $stmt->execute();
    foreach ($db->query("select * from visits") as $row): ?>
    <li><?= $row['id'] ?> <?= htmlspecialchars($row['who']) ?></li>
    <?php endforeach ?>
    </ul>
  orders.php: |
    <?php
    $pdo = new PDO('mysql:host=db;dbname=shop', 'root', 'pw', [PDO::ATTR_DEFAULT_FETCH_MODE => PDO::FETCH_ASSOC]);
    $pdo->setAttribute(PDO::ATTR_ERRMODE, PDO::ERRMODE_EXCEPTION);
    $pdo->exec("create table orders (id int auto_increment primary key, what text)");
    $stmt = $pdo->prepare("insert into orders (what) values (:what)");
    $stmt->execute(['what' => 'tea']);
    echo json_encode($pdo->query("select * from orders")->fetchAll()), $pdo->lastInsertId();
  pdo.php: |
    <?php
    try {
      $pdo = new PDO("mysql:host=nowhere;dbname=shop", 'root', 'pw');
    } catch (PDOException $e) {
      http_response_code(503);
      die("Connection failed: " . $e->getMessage());
    }
  slow.php: "<?php sleep(3); header('Content-Type: application/json'); echo json_encode($_SERVER['REQUEST_METHOD']);"
---
apiVersion: v1
kind: Pod
metadata: {name: shop, labels: {app: shop}}
spec:
  containers:
  - name: web
    image: php:8.3-apache
    command: [bash, -c, "docker-php-ext-install mysqli pdo_mysql && apache2-foreground"]
    env: [{name: DB_HOST, value: db}]
    volumeMounts: [{name: shop, mountPath: /var/www/html}]
  volumes: [{name: shop, configMap: {name: shop}}]
---
apiVersion: v1
kind: Pod
metadata: {name: db, labels: {app: db}}
spec:
  containers:
  - {name: db, image: "mysql:8", env: [{name: MYSQL_ROOT_PASSWORD, value: pw}, {name: MYSQL_DATABASE, value: shop}]}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 3306}]}
---
apiVersion: v1
kind: Pod
metadata: {name: dev}
spec:
  containers:
  - {name: php, image: "php:8.3-cli", workingDir: /srv, command: [php, -S, "0.0.0.0:8000", /srv/index.php],
     volumeMounts: [{name: dev, mountPath: /srv}]}
  volumes: [{name: dev, configMap: {name: dev}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: dev}
data: {index.php: "<?php echo $_SERVER['REQUEST_URI'];"}
"""


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2)
    lab.apply(SHOP, echo=False)
    lab.run("90s")
    return lab


PAGES = [
    ("shop", "localhost/?who=joe", "<li>1 joe</li>"),
    ("shop", "localhost", "<li>2 it&#039;s me</li>"),
    ("shop", "localhost/orders.php", '[{"id":1,"what":"tea"}]1'),
    ("shop", "localhost/pdo.php", "HTTP/1.1 503"),
    (
        "shop",
        "localhost/pdo.php",
        "Connection failed: SQLSTATE[HY000] [2002] php_network_getaddresses: getaddrinfo",
    ),
    ("shop", "localhost/slow.php", '"GET"'),
    ("dev", "localhost:8000/a/b?c=1", "/a/b?c=1"),
]


@pytest.fixture(scope="module")
def outputs(lab):
    """The output of each row. Some rows continue earlier ones, so all run once, in their order."""
    lab = lab.fork()
    return {(pod, path, said): lab.kubectl(f"exec {pod} -- curl -si {path}", echo=False) for pod, path, said in PAGES}


@pytest.mark.parametrize(("pod", "path", "said"), PAGES)
def test_pages(outputs, pod, path, said):
    assert said in outputs[pod, path, said].stdout


def test_logs_of_the_server_for_development(lab):
    assert "Development Server (http://0.0.0.0:8000) started" in lab.kubectl("logs dev", echo=False).stdout
