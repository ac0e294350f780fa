# Wrong solutions, with the points and a part of the feedback that each must get.
pages-by-name:
  thought: I copy the two pages that I see.
  cells:
    image: {replace: ["COPY pages pages", "COPY pages/index.html pages/prices.html pages/"]}
  points: 6
  told: "does not serve specials.html"

other-base:
  thought: Any version of busybox will do.
  cells:
    image: {replace: ["busybox:1.37", "busybox:1.36"]}
  points: 6
  told: "the base image is not busybox:1.37"

only-cmd:
  thought: CMD holds the whole command.
  cells:
    image: {replace: ["ENTRYPOINT [\"sh\", \"serve.sh\"]\nCMD [\"8080\"]", 'CMD ["sh", "serve.sh", "8080"]']}
  points: 6
  told: "only the port in `CMD`"

port-in-entrypoint:
  thought: The port is a part of the command.
  cells:
    image: {replace: ['"serve.sh"]', '"serve.sh", "8080"]']}
  points: 6
  told: "on port 7431"

root:
  thought: I forgot the user.
  cells:
    image: {replace: ["USER 1000\n", ""]}
  points: 7
  told: "Give `USER` a number"

named-user:
  thought: The user nobody is not root.
  cells:
    image: {replace: ["USER 1000", "USER nobody"]}
  points: 7
  told: "Give `USER` a number"

copy-everything:
  thought: One COPY is simpler.
  cells:
    image: {replace: ["COPY serve.sh .", "COPY . ."]}
  points: 6
  told: "a layer has the key in /app/deploy.key"

key-deleted-later:
  thought: I delete the key after I have copied it.
  cells:
    image: {replace: ["COPY serve.sh .", "COPY . .\nRUN rm deploy.key"]}
  points: 6
  told: "is still in its layer"

key-removed:
  thought: Without the file, the key cannot get into the image.
  cells:
    image: {replace: ["docker build", "rm menu/deploy.key; docker build"]}
  points: 6
  told: "was moved or changed"

not-loaded:
  thought: The image is built, so the cluster has it.
  cells:
    image: {replace: ["kind load docker-image menu:1.0\n", ""]}
  points: 7
  told: "expected 2 ready replicas, found 0"

one-replica:
  thought: I forgot the replicas.
  cells:
    image: {replace: [" --replicas=2", ""]}
  points: 7
  told: "expected 2 ready replicas, found 1"

stale-replicas:
  thought: I deployed an image that runs as root, and then only rebuilt its tag.
  cells:
    image: {replace: ["docker build -t menu:1.0 menu\nkind load docker-image menu:1.0\nkubectl create deployment menu --image=menu:1.0 --replicas=2", "grep -v USER menu/Dockerfile > first\ndocker build -t menu:1.0 -f first menu\nkind load docker-image menu:1.0\nkubectl create deployment menu --image=menu:1.0 --replicas=2\nsleep 20\ndocker build -t menu:1.0 menu\nkind load docker-image menu:1.0"]}
  points: 7
  told: "an earlier build"

flattened-pages:
  thought: A wildcard includes everything in the directory.
  cells:
    image:
      replace:
      - COPY pages pages
      - COPY pages/* pages/
  points: 6
  told: does not serve cakes/

only-html:
  thought: All pages are HTML files.
  cells:
    image:
      replace:
      - COPY pages pages
      - COPY pages/*.html pages/
  points: 6
  told: does not serve menu.txt

key-moved-for-one-build:
  thought: I copy everything, and move the key away while I build.
  cells:
    image: |
      cat > menu/Dockerfile <<'EOF'
      FROM busybox:1.37
      COPY . /app
      USER 1000
      ENTRYPOINT ["sh", "/app/serve.sh"]
      CMD ["8080"]
      EOF
      mv menu/deploy.key .
      docker build -t menu:1.0 menu
      mv deploy.key menu/
      kind load docker-image menu:1.0
      kubectl create deployment menu --image=menu:1.0 --replicas=2
  points: 6
  told: a new build
