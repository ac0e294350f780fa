# Builds whose results are compared with buildah's. After a change, run `python -m tests.programs.plugins.nodetools.record_buildah`.
# Each case is a list of builds. A build has its `options`, and the files that differ from the build before it.
# The comparison covers the exit code, the configuration, the files under /out, and the steps that came from the cache.

configuration:
- files:
    Dockerfile: |
      ARG BASE=busybox:1.37
      ARG OUTER=outer
      FROM $BASE
      ENV BEFORE=${OUTER:-unset}
      ARG OUTER
      ARG PORT=80
      ENV A=1 B="two words" C=three\ words D='$A' \
      # a comment
          E=${OUTER}_x
      ENV A=2 F=$A G=${A:+set}${NONE:+no} H=\$A
      env OLD old   form
      LABEL "a.b"="c d" version=$A
      EXPOSE $PORT 53/udp
      VOLUME ["/data", "/logs"]
      WORKDIR /out
      WORKDIR a/../b
      RUN true
      STOPSIGNAL SIGINT
      HEALTHCHECK --interval=5s CMD ["true"]
      USER 1000:2000
      CMD echo $A
  options: --build-arg PORT=8080 --label extra=1

entrypoint-resets-inherited-cmd:
- files: {Dockerfile: "FROM busybox:1.37\nENTRYPOINT [\"echo\", \"a b\"]\n"}
- files: {Dockerfile: "FROM busybox:1.37\nCMD [\"x\"]\nENTRYPOINT echo y\n"}
- files: {Dockerfile: "FROM busybox:1.37\nCMD ['single', 'quotes']\n"}

destinations:
- files:
    Dockerfile: |
      FROM busybox:1.37
      WORKDIR /out
      COPY a.txt renamed
      COPY a.txt new/
      COPY b.txt new
      COPY dir contents
      COPY *.txt dir/sub/?.md many/
      COPY ["with space", "./"]
      COPY --chown=12:34 --chmod=750 dir owned/
      COPY --chown=56 /a.txt by-number
      ADD a.txt .
    a.txt: a
    b.txt: b
    with space: space
    dir/.hidden: hidden
    dir/sub/c.md: c

dockerignore:
- files:
    Dockerfile: "FROM busybox:1.37\nCOPY . /out\n"
    .dockerignore: "# comment\n*.md\n!README.md\n**/*.log\n/secret\ntemp?\ndocs\n!docs/keep.txt\nDockerfile\n"
    README.md: a
    NOTES.md: b
    src/NOTES.md: c
    src/deep/x.log: d
    src/deep/x.py: e
    y.log: f
    secret/key: g
    src/secret: h
    temp1: i
    temp12: j
    docs/keep.txt: k
    docs/drop.txt: l
- files: {Dockerfile: "FROM busybox:1.37\nCOPY NOTES.md /out/\n"}

run:
- files:
    Dockerfile: |
      FROM busybox:1.37
      ARG WHO=nobody
      ARG BOTH=argument
      ENV BOTH=variable
      RUN mkdir -m 777 /out && echo "$WHO" > /out/who && echo gone > /out/gone
      RUN ["/bin/sh", "-c", "rm /out/gone; ln -s who /out/link"]
      WORKDIR /out
      USER 1000:1000
      RUN id -u > own; pwd >> own
  options: --build-arg WHO=lab
- files: {Dockerfile: "FROM busybox:1.37\nUSER 1000\nRUN touch /etc/mine\n"}

stages:
- files:
    Dockerfile: |
      FROM busybox:1.37 AS first
      ENV STAGE=first
      RUN mkdir -p /out/d && echo 1 > /out/d/one && chown 5:6 /out/d/one
      FROM first AS second
      RUN echo $STAGE > /out/two
      FROM busybox:1.37 AS unused
      RUN false
      FROM busybox:1.37
      COPY --from=second /out/two /out/
      COPY --from=0 /out/d /out/copy
- options: --target second --no-cache
- options: --target nothing

cache:
- files:
    Dockerfile: |
      FROM busybox:1.37
      COPY list /out/
      RUN cp /out/list /out/installed
      COPY . /out/app/
      ARG VERSION=1
      RUN echo $VERSION > /out/version
    .dockerignore: "*.log\n"
    list: a
    code: b
- {}
- files: {ignored.log: x}
- options: --build-arg VERSION=2
- files: {code: changed}
- files: {list: changed}
- files: {list: a, code: b}
- options: --no-cache

other-file-with-crlf-and-bom:
- files: {other: "\uFEFFFROM busybox:1.37\r\nENV A=1 \\\r\n  B=2\r\nCOPY a /out/\r\n", a: a}
  options: -f app/other

mistakes:
- files: {Dockerfile: "FROM busybox:1.37\nCOPY missing /out/\n"}
- files: {Dockerfile: "FROM busybox:1.37\nCOPPY a b\n"}
- files: {Dockerfile: "FROM busybox:1.37\nRUN false\n"}
- files: {Dockerfile: "FROM busybox:1.37\nRUN nosuchcommand\n"}
- files: {Dockerfile: "FROM no-base:1\n"}
- files: {Dockerfile: "RUN true\n"}
- files: {Dockerfile: "FROM busybox:1.37\nCOPY --chown=ghost Dockerfile /out/\n"}
- files: {Dockerfile: "FROM busybox:1.37\nCOPY --from=0 /nothing /out/\n"}
