# The setting 'lane' of testbed/traffic/start. It releases three apps that call each other as a group with a traffic
# lane, and fails if a request fails or is served by both versions. LANE_CASES selects some of the cases.
# shellcheck shell=bash disable=SC2154

lane_cases=${LANE_CASES:-no-route release undo failed-batch failed-stage crash control}
lane_apps=(web orders stock)
internal_url=http://localhost:8100

fail() {
  echo "$1" >&2
  exit 1
}

# images TAG: prints the response to a request that only this version has served
images() { echo "web:$1 orders:$1 stock:$1"; }

route_specs() { for app in "${lane_apps[@]}" search; do route "$app"; done; }

# Prints the name of every object that a release can create or change, and the generation of those that have one
shop_objects() {
  local path
  for path in api/v1/namespaces/shop/{services,configmaps,pods} apis/apps/v1/namespaces/shop/deployments \
    apis/coordination.k8s.io/v1/namespaces/shop/leases apis/gateway.networking.k8s.io/v1/namespaces/shop/httproutes; do
    api "/$path" | grep -E '^ {8}"(name|generation)"|^ {10}"[^"]*grey' || true
  done
}

# pipeline CODE NAME=VALUE...: runs lane.Jenkinsfile with these variables, and exits unless 'grey run' returns CODE
pipeline() {
  local wanted=$1 code=0 variable options=()
  shift
  for variable in "TAG=$tag" STAGES=web+orders+stock CHECK=true UNDO= "$@"; do options+=(--env "$variable"); done
  {
    "${GREY:-$root/grey}" run "$here/lane.Jenkinsfile" --kubeconfig "$kubeconfig" --context "$context" "${options[@]}"
  } >>"$log" 2>&1 || code=$?
  [ $code = "$wanted" ] || fail "grey run: expected exit code $wanted, got $code. Last lines of $log:
$(tail -n 30 "$log")"
}

# share PERCENT: prints a command that measures the new version's share. Three measurements make up REQUESTS
share() {
  echo "traffic measure --forged --requests $(((requests + 2) / 3)) --new '$(images "$tag")' --want $1 >>'$shares' 2>&1"
}

lane_no-route() {
  local objects
  objects=$(shop_objects)
  pipeline 2 STAGES=web+orders+stock+mail
  grep -om1 'mail: .*route.*' "$log" >>"$shares" || fail "the rejection does not name mail. See $log"
  [ "$(shop_objects)" = "$objects" ] || fail "the rejected release changed objects: $(diff <(echo "$objects") <(shop_objects))"
}

lane_release() {
  # The header selects the new version at the internal gateway, which proves that the load generator forges the right one
  local direct="[ \"\$(curl -sf -H '$forged' $internal_url/orders)\" = 'orders:$tag stock:$tag' ]"
  pipeline 0 "CHECK=echo \$GREY_RELEASE >'$work/lane.release'
    case \$GREY_BATCH in 1) $direct && $(share 10) ;; 2) $(share 30) ;; esac"
  previous=$live
  live=$tag
}

lane_undo() {
  [ -n "${previous:-}" ] || reject "the case 'undo' must follow the case 'release'"
  pipeline 0 "UNDO=$(cat "$work/lane.release")"
  live=$previous
}

lane_failed-batch() {
  pipeline 1 "CHECK=[ \$GREY_BATCH != 3 ] || { $(share 60); exit 1; }"
  [ -s "$shares" ] || fail "the release failed before its last check. See $log"
}

# The three apps have no old pods left when the second stage fails
lane_failed-stage() {
  pipeline 1 STAGES=web+orders+stock,search "CHECK=[ \$GREY_STAGE = 1 ] || { echo 'stage 2 fails' >>'$shares'; exit 1; }"
  [ -s "$shares" ] || fail "the release failed before its second stage. See $log"
}

# The last check schedules a kill of 'grey run', which happens while the apps are being promoted
lane_crash() {
  local delay=$((RANDOM % 30))
  echo "killing grey $delay seconds after the last check" >>"$shares"
  pipeline 137 "CHECK=[ \$GREY_BATCH != 3 ] || (sleep $delay; kill -KILL \$PPID) >/dev/null 2>&1 &"
  pipeline 0
  live=$tag
}

# The apps do not forward the header, so the load generator must report mixed versions. The check only waits for
# 1,000 requests
lane_control() {
  pipeline 1 "CHECK=traffic measure --requests 1000 >/dev/null 2>&1; exit 1"
}

run_lane() {
  local forged='X-Grey-Lane: checkout' live=1 tag=1 case log shares totals routes query load code
  # This gateway applies route changes at most every five seconds, and the other one every two seconds
  write_traefik_command internal-gateway \
    '--providers.kubernetesGateway.labelSelector=gateway=internal --providers.providersThrottleDuration=5s' 8100
  testbed apply real-1 "$here/lane"
  local deadline=$((SECONDS + 300))
  until [ "$(curl -sf --max-time 1 "$url/web")" = "$(images 1)" ]; do
    [ $SECONDS -lt $deadline ] || fail "the apps do not respond at $url/web. See the logs in $work"
    sleep 0.5
  done
  routes=$(route_specs)
  for case in $lane_cases; do
    declare -F "lane_$case" >/dev/null || reject "unknown case $case in LANE_CASES"
    echo "== lane: $case"
    tag=$((tag + 1)) log=$work/lane-$case.log shares=$work/lane-$case.shares totals=$work/lane-$case.load query='' code=0
    : >"$log"
    : >"$shares"
    [ "$case" != control ] || query='?forward=no'
    traffic load --lane --url "$url/web$query" --app web --rate "$rate" --header "$forged" >"$totals" 2>&1 &
    load=$!
    "lane_$case"
    kill -TERM $load
    wait $load || code=$?
    cat "$shares"
    head -n 1 "$totals"
    if [ "$case" = control ]; then
      grep -q ' 0 failed, [1-9][0-9]* mixed' "$totals" || fail "expected mixed versions and no failures. See $totals"
    elif [ $code != 0 ]; then
      fail "$(tail -n +2 "$totals")"
    fi
    ! grep -q '^traffic measure:' "$shares" || exit 1
    [ "$(curl -sf "$url/web")" = "$(images "$live")" ] || fail "the apps do not run version $live"
    [ "$(route_specs)" = "$routes" ] || fail "the routes were not restored: $(route_specs)"
  done
}
