# Right solutions that differ from the reference. Each must get all points.
dockerignore:
  thought: I copy everything, and keep the key out of the build context.
  cells:
    image: |
      cd menu
      echo '*.key' > .dockerignore
      cat > Dockerfile <<'EOF'
      FROM busybox:1.37
      COPY . /srv/
      USER 65534:65534
      EXPOSE 8080
      ENTRYPOINT ["/bin/sh", "/srv/serve.sh"]
      CMD ["8080"]
      EOF
      docker build -t menu:1.0 .
      minikube image load menu:1.0
      kubectl create deployment menu --image=menu:1.0
      kubectl scale deployment menu --replicas=2

multi-stage-and-registry:
  thought: Only the last stage is in the image. I start httpd myself, and deliver the image through a registry.
  cells:
    image: |
      cat > menu/Dockerfile <<'EOF'
      FROM busybox:1.37 AS all
      COPY . /all
      FROM docker.io/library/busybox:1.37
      COPY --from=all /all/pages /www
      USER 1001
      ENTRYPOINT ["httpd", "-f", "-h", "/www", "-p"]
      CMD ["8080"]
      EOF
      docker build -t menu:1.0 -t registry.example.com/menu:1.0 menu
      docker push registry.example.com/menu:1.0
      kubectl create deployment menu --image=registry.example.com/menu:1.0 --replicas=2

loaded-late:
  thought: I use Podman, and load the image only after the Pods have failed for a while.
  cells:
    image:
      replace:
      - |
        docker build -t menu:1.0 menu
        kind load docker-image menu:1.0
        kubectl create deployment menu --image=menu:1.0 --replicas=2
      - |
        podman build -t menu:1.0 menu
        kubectl create deployment menu --image=menu:1.0 --replicas=2
        sleep 120
        kind load docker-image menu:1.0
