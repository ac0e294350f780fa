"""Which images exist of which nobody has said what they are."""

import pytest

from k8slab.programs.containers.images import ImageRegistry


@pytest.mark.parametrize(
    "name",
    [
        "ngnix", "busbox", "postgress:16", "mongodb:7", "postgresql:15", "pyhton:3.12", "bitnami/ngnix",
        "nginx:nope", "nginx:latst", "nginx:1.161", "nginx:1.40", "redis:99", "redis:7.5", "busybox:2",
        "gcr.io/google-samples/kubernetes-bootcamp:v10", "prom/prometheus:2.55.0", "nginx:1.27-nope",
        "phyton:3.9", "ngimx", "quay.io/keycloack/keycloak", "ubuntu:25.99", "node:20-alpin", "rabbitmq:management3",
        "nosuchimage", "does-not-exist:v1", "acme/shop:nonexistent", "registry.invalid/shop:v1",
    ],
)  # fmt: skip
def test_slips_and_far_versions_do_not_exist(name):
    assert name not in ImageRegistry()


@pytest.mark.parametrize(
    "name",
    [
        "redis:8.8.0", "nginx:1.39", "nginx:1.31.2-alpine", "postgres:19", "node:27-alpine", "python:3.15-slim",
        "redis:trixie", "node:lts-alpine", "podinfo/podinfo", "ghcr.io/stefanprodan/podinfo:6.14.1",
        "quay.io/prometheus/prometheus:v3.14.0", "quay.io/argoproj/argocd:v3.2.1", "grafana/grafana:13.0.1-ubuntu",
        "nginx:1.27.4-alpine3.21-slim", "mysql:8.0.41-oraclelinux9", "maven:3.9-eclipse-temurin-21", "node:lts-iron",
        "ubuntu:noble-20250127", "eclipse-temurin:17.0.14_7-jre", "traefik:3", "sonarqube:9.9.8-community",
        "minio/minio:RELEASE.2025-09-07T16-13-09Z", "bitnami/redis:8.2.1-debian-12-r0", "neo4j:5", "rust:1.90",
        "registry.k8s.io/ingress-nginx/controller:v1.15.1@sha256:" + "5" * 64, "registry.example.com/team/shop:2024.1",
        "registry.k8s.io/git-sync/git-sync:v4.4.0", "alpine/git:v2.47.2", "alpine/git:2.47.2", "alpine/git:latest",
        "hashicorp/consul:1.14.2", "registry.example/shop:v1",
    ],
)  # fmt: skip
def test_what_may_have_been_published_since_exists(name):
    assert name in ImageRegistry()


@pytest.mark.parametrize(
    "name", ["myapp:1.0", "shop", "store:v2", "node-app", "web", "backend:latest", "note", "catalog:dev", "api:nightly"]
)
def test_a_word_of_ones_own_counts_as_built_and_loaded(name):
    registry = ImageRegistry()
    assert registry.loaded(name) == registry[name]
    assert "built by you" in registry[name].about


def test_strict_registries_have_nothing_but_what_is_described():
    registry = ImageRegistry(strict=True)
    for name in ("myapp:1.0", "ghcr.io/acme/shop", "redis:8.8.0", "neo4j"):
        assert name not in registry and registry.loaded(name) is None


def test_what_was_taken_away_stays_away():
    registry = ImageRegistry()
    del registry["ghcr.io/acme/shop:v1"]
    assert "ghcr.io/acme/shop:v1" not in registry and "ghcr.io/acme/shop:v2" in registry
