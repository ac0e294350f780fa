"""Applications in PHP behind nginx: `fastcgi_pass` to PHP-FPM, in one Pod or in two."""

import pytest

from k8slab import Lab

PODS = """
apiVersion: v1
kind: ConfigMap
metadata: {name: files}
data:
  index.php: |
    <?php echo "from " . gethostname() . " for " . $_SERVER['REQUEST_URI']; ?>
  framework.php: |
    <?php require "vendor/autoload.php"; (new Kernel())->run();
  default.conf: |
    server {
        listen 80;
        root /var/www/html;
        index index.html index.php;
        location / { try_files $uri $uri/ /index.php?$query_string; }
        location ~ \\.php$ {
            try_files $fastcgi_script_name =404;
            fastcgi_split_path_info ^(.+?\\.php)(/.*)$;
            set $path_info $fastcgi_path_info;
            include fastcgi_params;
            fastcgi_param SCRIPT_FILENAME $document_root$fastcgi_script_name;
            fastcgi_pass 127.0.0.1:9000;
        }
    }
"""
POD = """
---
apiVersion: v1
kind: Pod
metadata: {name: %s}
spec:
  volumes:
  - {name: code, emptyDir: {}}
  - {name: files, configMap: {name: files}}
  containers:
  - name: app
    image: %s
    ports: [{containerPort: 9000}]
    readinessProbe: {tcpSocket: {port: 9000}}
    volumeMounts: [{name: code, mountPath: /var/www/html}, {name: files, mountPath: /app}]
    %s
  - name: nginx
    image: nginx
    readinessProbe: {httpGet: {path: /, port: 80}}
    volumeMounts: [{name: code, mountPath: /var/www/html}, {name: files, mountPath: /etc/nginx/conf.d}]
"""
COPY = 'lifecycle: {postStart: {exec: {command: [sh, -c, "cp -r /app/. /var/www/html"]}}}'


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2)
    pods = (("own", "php:8.3-fpm", COPY), ("blog", "wordpress:6-fpm", ""), ("shop", "acme/shop:1.4", ""))
    lab.apply(PODS + "".join(POD % pod for pod in pods), echo=False)
    assert lab.run_until_ready("2m")
    return lab


def page(lab, pod, path):
    return lab.kubectl(f"exec {pod} -c nginx -- curl -si localhost{path}", echo=False).stdout


def test_nginx_has_scripts_run(lab):
    assert page(lab, "own", "/cart?a=1").endswith("\nfrom own for /cart?a=1")
    assert "\nfrom own for /" in page(lab, "own", "/")
    assert page(lab, "own", "/gone.php").startswith("HTTP/1.1 404")
    assert page(lab, "own", "/framework.php").startswith("HTTP/1.1 200")
    log = lab.kubectl("logs own -c app", echo=False).stdout
    assert "NOTICE: ready to handle connections" in log and '"GET index.php" 200' in log
    assert "k8slab: `require" in log and "is not simulated in PHP" in log


def test_applications_and_stand_ins_share_their_files(lab):
    assert "Location: http://localhost/wp-admin/setup-config.php" in page(lab, "blog", "/")
    assert page(lab, "shop", "/").startswith("HTTP/1.1 200")
    assert all(row.split()[3] == "0" for row in lab.kubectl("get pods --no-headers", echo=False).stdout.splitlines())
