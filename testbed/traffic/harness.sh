# Functions that testbed/traffic/start and testbed/ingress/start share. They release the app in testbed/traffic/apps
# under load, behind a gateway that listens on port 8000.
# The caller sets root, work, context, requests, rate and neighbor_rate. It can add options to every
# 'traffic load' and 'traffic measure' in load_options and measure_options.
# shellcheck shell=bash disable=SC2154,SC2034

# Runs a command in separate network and PID namespaces, so that everything stops when the command exits
isolated=(unshare --map-root-user --net --pid --fork --kill-child --mount-proc)
url=http://localhost:8000

reject() {
  echo "testbed: $1" >&2
  exit 2
}

# Builds the testbed, the load generator and grey
prepare() {
  local tool
  for tool in unshare ip go; do
    command -v $tool >/dev/null || reject "$tool is missing (Debian: util-linux, iproute2, golang)"
  done
  mkdir -p "$work/bin"
  "$root/testbed/build" >&2
  (cd "$root/testbed/traffic" && CGO_ENABLED=0 go build -o "$work/bin/traffic" .)
  "${GREY:-$root/grey}" --version >"$work/version"
}

# install_traefik VERSION: provides Traefik in at least the given version
install_traefik() {
  if command -v traefik >/dev/null; then
    ln -sf "$(command -v traefik)" "$work/bin/traefik"
  elif [ ! -x "$work/bin/traefik" ]; then
    command -v micromamba >/dev/null || reject "traefik is missing. Put the binary of Traefik $1 or newer on the PATH"
    micromamba create -y -q -p "$work/traefik" -c conda-forge "traefik>=$1" >&2
    ln -sf "$work/traefik/bin/traefik" "$work/bin/traefik"
  fi
  local found
  found=$("$work/bin/traefik" version | sed -n 's/^Version: *v\?//p')
  printf '%s\n' "$1" "$found" | sort -CV || reject "found Traefik $found. Put the binary of Traefik $1 or newer on the PATH"
}

testbed() { "$root/testbed/.bin/testbed-v1.36" "$work/clusters" "$@"; }

# start_cluster DIRECTORY...: starts a cluster with the given manifests and both apps, and sets kubeconfig
start_cluster() {
  trap 'exit 130' INT TERM
  export PATH=$work/bin:$PATH
  ip link set lo up
  # The pod IP range
  ip address add 10.128.0.1/9 dev lo
  kubeconfig=$(testbed up 1 --processes "$@")
  testbed apply real-1 "$root/testbed/traffic/apps"
}

# write_traefik_command NAME OPTIONS [PORT]: writes the command of a pod that runs Traefik with the given provider
write_traefik_command() {
  # Without a configured certificate, Traefik generates one on every route change, which takes seconds on a busy machine
  printf 'tls: {stores: {default: {defaultCertificate: {certFile: "%s", keyFile: "%s"}}}}\n' \
    "$work"/clusters/real-1/server.{crt,key} >"$work/tls.yaml"
  cat >"$work/bin/$1" <<END
#!/bin/sh
export KUBECONFIG='$kubeconfig'
exec traefik --entryPoints.web.address=:${3:-8000} $2 --providers.file.filename='$work/tls.yaml' \\
  --global.checkNewVersion=false --global.sendAnonymousUsage=false >>'$work/$1.log' 2>&1
END
  chmod +x "$work/bin/$1"
}

serving() { [[ $(curl -sf --max-time 1 "$url/$1") == "$1":* ]]; }

await_apps() {
  local deadline=$((SECONDS + 300))
  until serving cart && serving search; do
    [ $SECONDS -lt $deadline ] || { echo "the apps do not respond at $url. See the logs in $work" >&2 && exit 1; }
    sleep 0.5
  done
}

# release CODE CHECK OPTION...: runs a release, and exits unless 'grey run' returns CODE
release() {
  local wanted=$1 check=$2 code=0
  shift 2
  {
    "${GREY:-$root/grey}" run --kubeconfig "$kubeconfig" --context "$context" \
      --app shop/cart --image "$new" --check "$check" "$@"
  } >>"$work/$setting.log" 2>&1 || code=$?
  [ $code = "$wanted" ] && return
  echo "grey run: expected exit code $wanted, got $code. Last lines of $work/$setting.log:" >&2
  tail -n 30 "$work/$setting.log" >&2
  exit 1
}

# kill_and_resume OPTION...: the first check schedules a kill of 'grey run' a few seconds later, during a later batch
kill_and_resume() {
  release 137 "(sleep $((RANDOM % 12)); kill -KILL \$PPID) >/dev/null 2>&1 &" "$@"
  release 0 true "$@"
}

# run_settings SETTING...: calls the function of each setting under load. The caller defines the function 'routes',
# whose output a release must not change, and the array 'sends' with the load generator's options for each setting.
run_settings() {
  before=$(routes)
  version=1
  for setting in "$@"; do
    version=$((version + 1))
    new=cart:$version
    echo "== $setting"
    : >"$work/$setting.shares"
    : >"$work/$setting.log"
    measure="traffic measure --requests $requests ${measure_options:-} --new $new >>'$work/$setting.shares' 2>&1 --want"
    # shellcheck disable=SC2086
    traffic load --url "$url/" --app cart --rate "$rate" ${load_options:-} ${sends[$setting]:-} &
    load=$!
    # The same headers go to the other app, because the rules that the release adds must not capture its requests.
    # The caller can replace them in neighbor_sends
    # shellcheck disable=SC2086
    traffic load --url "$url/search" --app search --rate "$neighbor_rate" --control 127.0.0.1:8002 \
      ${load_options:-} ${neighbor_sends-${sends[$setting]:-}} >"$work/$setting.neighbor" 2>&1 &
    neighbor=$!
    "$setting"
    cat "$work/$setting.shares"
    kill -TERM $load $neighbor
    lost=0
    wait $load || lost=1
    wait $neighbor || lost=1
    echo "second app: $(cat "$work/$setting.neighbor")"
    [ $lost = 0 ] || exit 1
    # A check that forces a rollback fails in any case, so its exit code does not show a wrong share
    ! grep -q '^traffic measure:' "$work/$setting.shares" || exit 1
    [ "$(routes)" = "$before" ] || { echo "the routes were not restored:" >&2 && routes >&2 && exit 1; }
  done
}
