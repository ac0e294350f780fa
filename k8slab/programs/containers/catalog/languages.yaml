# Languages and their runtimes.

docker.io/library/python:
  version: "3.14.2"
  env:
    PATH: /usr/local/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    LANG: C.UTF-8
    PYTHON_VERSION: '{version}'
  size: 365M
  tags: [latest, alpine, slim]
  versions: {2: 7, 3: 2-14}
  releases: [3.13.11, 3.12.12, 3.11.14, 3.10.19, 3.9.25, 3.8.20, 3.7.17, 3.6.15, 2.7.18]
  variants: {slim: 46M, alpine: 19M, bookworm: same, bullseye: same, trixie: same}
  cmd: [python3]
  simulates: all
  program:
    ready_after: 300ms
    stop_code: null

docker.io/library/node:
  version: "25.2.1"
  env:
    NODE_VERSION: '{version}'
    YARN_VERSION: 1.22.22
  size: 395M
  tags:
    [
      latest, lts, current, alpine, slim, argon, boron, carbon, dubnium, erbium, fermium, gallium, hydrogen, iron, jod, krypton,
      lts-carbon, lts-dubnium, lts-erbium, lts-fermium, lts-gallium, lts-hydrogen, lts-iron, lts-jod, lts-krypton,
    ]
  versions: {0: 10-12, 4-25: 0-25}
  releases: [24.12.0, 22.21.1, 20.19.6, 18.20.8, 16.20.2, 14.21.3, 12.22.12, 10.24.1, 8.17.0]
  variants: {slim: 78M, alpine: 55M, bookworm: same, bullseye: same, trixie: same}
  cmd: [node]
  simulates: all
  program:
    stop_code: null

docker.io/library/golang:
  version: "1.25.5"
  env:
    GOLANG_VERSION: '{version}'
    GOTOOLCHAIN: local
    GOPATH: /go
    PATH: /go/bin:/usr/local/go/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
  workdir: /go
  size: 300M
  tags: [latest, alpine]
  versions: {1: 2-25}
  releases: [1.24.11, 1.23.12, 1.22.12, 1.21.13, 1.20.14, 1.19.13, 1.18.10, 1.17.13, 1.16.15]
  variants: {alpine: 75M, bookworm: same, bullseye: same, trixie: same}
  cmd: [sh]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

docker.io/library/perl:
  version: "5.42.0"
  env:
    PERL_VERSION: '{version}'
  workdir: /usr/src/app
  size: 340M
  tags: [latest, slim]
  versions: {5: 20-42}
  releases: [5.40.3, 5.38.5, 5.36.3, 5.34.3]
  variants: {slim: 60M, bookworm: same, bullseye: same, trixie: same}
  cmd: [sh]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

docker.io/library/ruby:
  version: "3.4.7"
  env:
    LANG: C.UTF-8
    RUBY_VERSION: '{version}'
    GEM_HOME: /usr/local/bundle
    BUNDLE_APP_CONFIG: /usr/local/bundle
  size: 355M
  tags: [latest, alpine, slim]
  versions: {2: 0-7, 3: 0-4}
  releases: [3.3.10, 3.2.9, 3.1.7, 2.7.8]
  variants: {slim: 72M, alpine: 42M, bookworm: same, bullseye: same, trixie: same}
  cmd: [irb]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

docker.io/library/openjdk:
  version: "23.0.1"
  env:
    JAVA_HOME: /usr/local/openjdk-{major}
    PATH: /usr/local/openjdk-{major}/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    LANG: C.UTF-8
    JAVA_VERSION: '{version}'
  size: 240M
  versions: {6-23: 0}
  releases: [21.0.1, 17.0.2, 11.0.16]
  variants: {slim: same, alpine: same, jdk: same, jre: same, oracle: same, bookworm: same, bullseye: same, buster: same}
  packages: [debian, jdk]
  cmd: [sh]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}

docker.io/library/eclipse-temurin:
  version: "25.0.1"
  env:
    JAVA_HOME: /opt/java/openjdk
    PATH: /opt/java/openjdk/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    LANG: en_US.UTF-8
    LANGUAGE: 'en_US:en'
    LC_ALL: en_US.UTF-8
    JAVA_VERSION: jdk-{version}+1
  size: 220M
  versions: {8: 0, 11: 0, 16-25: 0}
  variants: {jdk: same, jre: same, alpine: same, noble: same, jammy: same, focal: same, ubi: same, minimal: same}
  packages: [debian, jdk]
  cmd: [sh]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}

docker.io/library/maven:
  version: "3.9.11"
  env:
    MAVEN_HOME: /usr/share/maven
    MAVEN_CONFIG: /root/.m2
    MAVEN_VERSION: '{version}'
    JAVA_HOME: /opt/java/openjdk
    JAVA_VERSION: jdk-21.0.9+10
  size: 200M
  tags: [latest, slim, alpine]
  versions: {3: 3-9, 4: 0}
  variants: {slim: same, alpine: same, bookworm: same, bullseye: same, trixie: same, jdk: same, jdk17: same, jdk21: same, eclipse-temurin: same, amazoncorretto: same, noble: same, jammy: same}
  cmd: [sh]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}

docker.io/library/gradle:
  version: "9.2.1"
  env:
    GRADLE_HOME: /opt/gradle
    GRADLE_VERSION: '{version}'
    JAVA_HOME: /opt/java/openjdk
    JAVA_VERSION: jdk-21.0.9+10
  size: 200M
  tags: [latest, slim, alpine]
  versions: {4-9: 0-14}
  variants: {slim: same, alpine: same, bookworm: same, bullseye: same, trixie: same, jdk: same, jdk17: same, jdk21: same, eclipse-temurin: same, amazoncorretto: same, noble: same, jammy: same}
  cmd: [sh]
  workdir: /home/gradle
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}

docker.io/library/rust:
  version: "1.91.1"
  env:
    RUSTUP_HOME: /usr/local/rustup
    CARGO_HOME: /usr/local/cargo
    PATH: /usr/local/cargo/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    RUST_VERSION: '{version}'
  size: 520M
  tags: [latest, slim, alpine]
  versions: {1: 40-91}
  variants: {slim: same, alpine: same, bookworm: same, bullseye: same, trixie: same, jdk: same, jdk17: same, jdk21: same, eclipse-temurin: same, amazoncorretto: same, noble: same, jammy: same}
  cmd: [sh]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}

docker.io/library/amazoncorretto:
  version: "25.0.1"
  env:
    LANG: C.UTF-8
    JAVA_HOME: /usr/lib/jvm/java-25-amazon-corretto
    JAVA_VERSION: '{version}'
  size: 200M
  tags: [latest, slim, alpine]
  versions: {8-25: 0}
  variants: {slim: same, alpine: same, bookworm: same, bullseye: same, trixie: same, jdk: same, jdk17: same, jdk21: same, eclipse-temurin: same, amazoncorretto: same, noble: same, jammy: same}
  cmd: [sh]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}

docker.io/alpine/helm:
  version: "3.19.2"
  env: {HELM_VERSION: '{version}'}
  size: 60M
  tags: [latest]
  versions: {3: 0-19, 4: 0}
  variants: {slim: same, alpine: same, bookworm: same, jammy: same, noble: same}
  entrypoint: [helm]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}

docker.io/hashicorp/terraform:
  version: "1.14.1"
  env: {TERRAFORM_VERSION: '{version}'}
  size: 60M
  tags: [latest]
  versions: {1: 0-14}
  variants: {slim: same, alpine: same, bookworm: same, jammy: same, noble: same}
  entrypoint: [terraform]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}

docker.io/mikefarah/yq:
  version: "4.49.2"
  env: {YQ_VERSION: '{version}'}
  size: 60M
  tags: [latest]
  versions: {3-4: 0-49}
  variants: {slim: same, alpine: same, bookworm: same, jammy: same, noble: same}
  entrypoint: [yq]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}

docker.io/amazon/aws-cli:
  version: "2.32.12"
  env: {AWSCLI_VERSION: '{version}'}
  size: 150M
  tags: [latest]
  versions: {2: 0-32}
  variants: {slim: same, alpine: same, bookworm: same, jammy: same, noble: same}
  entrypoint: [aws]
  packages: [redhat, aws]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}

ghcr.io/jqlang/jq:
  version: "1.8.1"
  env: {JQ_VERSION: '{version}'}
  size: 2M
  tags: [latest]
  versions: {1: 6-8}
  variants: {slim: same, alpine: same, bookworm: same, jammy: same, noble: same}
  entrypoint: [jq]
  packages: [debian, jq]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}

docker.io/library/gcc:
  version: "15.2.0"
  env: {GCC_VERSION: '{version}'}
  size: 500M
  tags: [latest]
  versions: {4-15: 0-5}
  variants: {slim: same, alpine: same, bookworm: same, jammy: same, noble: same}
  cmd: [sh]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}

mcr.microsoft.com/dotnet/sdk:
  version: "10.0.100"
  env: {DOTNET_SDK_VERSION: '{version}'}
  packages: [debian, dotnet, curl, wget, git]
  size: 300M
  tags: [latest]
  versions: {5-10: 0}
  variants: {slim: same, alpine: same, bookworm: same, jammy: same, noble: same}
  cmd: [sh]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}

gcr.io/distroless/nodejs:
  like: docker.io/library/node
  packages: [distroless, node]
  size: 55M
  tags: [latest, debug]
  versions: {10-18: 0-25}
  releases: [18.20.8, 16.20.2, 14.21.3, 12.22.12, 10.24.1]
  entrypoint: [/nodejs/bin/node]
  cmd: []
  workdir: /

gcr.io/distroless/nodejs16-debian11:
  like: gcr.io/distroless/nodejs
  version: "16.20.2"
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/nodejs18-debian11:
  like: gcr.io/distroless/nodejs
  version: "18.20.8"
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/nodejs18-debian12:
  like: gcr.io/distroless/nodejs
  version: "18.20.8"
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/nodejs20-debian11:
  like: gcr.io/distroless/nodejs
  version: "20.19.6"
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/nodejs20-debian12:
  like: gcr.io/distroless/nodejs
  version: "20.19.6"
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/nodejs22-debian12:
  like: gcr.io/distroless/nodejs
  version: "22.21.1"
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/nodejs22-debian13:
  like: gcr.io/distroless/nodejs
  version: "22.21.1"
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/nodejs24-debian12:
  like: gcr.io/distroless/nodejs
  version: "24.12.0"
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/nodejs24-debian13:
  like: gcr.io/distroless/nodejs
  version: "24.12.0"
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/python3:
  like: docker.io/library/python
  packages: [distroless, python]
  tags: [latest, nonroot, debug, debug-nonroot]
  size: 20M
  version: "3.11.2"
  entrypoint: [/usr/bin/python3]
  cmd: []

gcr.io/distroless/python3-debian11:
  like: gcr.io/distroless/python3
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/python3-debian12:
  like: gcr.io/distroless/python3
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/python3-debian13:
  like: gcr.io/distroless/python3
  tags: [latest, nonroot, debug, debug-nonroot]
