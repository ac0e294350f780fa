"""The plugin manifest of the sample applications."""

from k8slab.programs.runtime.plugin import Loader, Plugin, ServerSpec

load = Loader(__package__)
SAMPLE = ServerSpec(load("startup:create"))
PLAIN = """
    hello-go bootcamp node-hello i-am httpbin server-address request-back http-https-echo circle bookshop counting
    k8sbook sock-shop sock-catalogue yelb color echoserver guestbook hello-kubernetes myboot guestbook-go shop
"""

PLUGIN = Plugin(
    packages={
        "agnhost": load.commands({"agnhost": "agnhost"}),
        "whalesay": load.commands({"cowsay": "cowsay"}),
    },
    image_packages={
        "whalesay": ("debian", "whalesay"),
        "agnhost": ("alpine", "agnhost", "bash", "curl", "dnsutils", "iproute2", "netcat", "openssl"),
    },
    servers={
        **dict.fromkeys(PLAIN.split(), SAMPLE),
        **dict.fromkeys(("whoami", "podinfo", "hello-app"), SAMPLE._replace(prepare=load("startup:with_port"))),
        **dict.fromkeys(("environment", "echo-server"), SAMPLE._replace(shows_environment=True)),
        "kuard": SAMPLE._replace(prepare=load("startup:kuard"), shows_environment=True),
        "http-echo": SAMPLE._replace(prepare=load("startup:http_echo")),
        "kubia": SAMPLE._replace(is_restless=load("startup:is_unhealthy_kubia")),
        "monolith": SAMPLE._replace(prepare=load("startup:monolith"), is_restless=load("startup:always")),
        "agnhost": ServerSpec(
            load("startup:create_agnhost"),
            prepare=load("startup:prepare_agnhost"),
            is_restless=load("startup:is_liveness_test"),
        ),
    },
    hosts={"httpbin.org": load("httpbin:public")},
)
