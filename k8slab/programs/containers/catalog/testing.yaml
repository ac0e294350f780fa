# Tools with which Helm charts test what they install.

docker.io/bats/bats:
  version: "1.11.0"
  size: 57M
  versions: {1: 0-13}
  prefix: v
  workdir: /code
  entrypoint: [/usr/local/bin/bats]
  packages: [alpine, bash]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 2Mi
    files:
      /usr/local/bin/bats: &bats |
        #!/usr/bin/env bash
        # Runs the tests of Bats files, each in a shell of its own that ends at the first command that fails, and tells in TAP.
        run() {
          output=$("$@" 2>&1) && status=0 || status=$?
          mapfile -t lines <<< "$output"
        }
        skip() { exit 0; }
        setup() { :; }
        teardown() { :; }
        load() { source "$(dirname "$BATS_TEST_FILENAME")/${1%.bash}.bash"; }
        files=()
        for word in "$@"; do
          case $word in
            -v|--version) echo "Bats 1.11.0"; exit 0 ;;
            -*) ;;
            *) files+=("$word") ;;
          esac
        done
        total=$(cat "${files[@]}" | grep -c '^ *@test ')
        echo "1..$total"
        number=0
        failed=0
        for BATS_TEST_FILENAME in "${files[@]}"; do
          names=()
          while IFS= read -r line; do names+=("$line"); done < <(sed -nE "s/^ *@test +[\"'](.*)[\"'] *\{.*/\1/p" "$BATS_TEST_FILENAME")
          eval "$(awk '/^ *@test / { sub(/^ *@test .*\{/, "test_" ++n "() {") } { print }' "$BATS_TEST_FILENAME")"
          for index in "${!names[@]}"; do
            number=$((number + 1))
            BATS_TEST_DESCRIPTION=${names[index]}
            told=$(exec 2>&1; set -e; setup; "test_$((index + 1))"; teardown)
            if [ $? -eq 0 ]; then
              echo "ok $number ${names[index]}"
            else
              echo "not ok $number ${names[index]}"
              [ -n "$told" ] && echo "$told" | sed 's/^/# /'
              failed=1
            fi
          done
        done
        exit $failed
      /opt/bats/bin/bats: *bats
      /usr/local/libexec/bats: *bats
      "/usr/local/bin/bats\0": 755 0 0
      "/opt/bats/bin/bats\0": 755 0 0
      "/usr/local/libexec/bats\0": 755 0 0

docker.io/dduportal/bats:
  like: docker.io/bats/bats
  tags: [latest]
  versions: {0: 4, 1: 1-2}
