# The preStop hook of dumpOnFailure. DumpHook defines the arguments. Comments and indentation are removed before use.

# A trap runs the container's own hook even if this shell cannot fork.
trap 'shift 8; exec "$@"' EXIT

# The subshell keeps the environment of the container's own hook unchanged. Its output is discarded, because a
# container runtime waits for every process that holds the hook's output open.
(
  _file=$2.$(date -u +%Y%m%dT%H%M%SZ)-$$
  _prefix=$2 _seconds=$3 _check_seconds=$4 _mebibytes=$5 _keep=$6 _check=$7 _dump=$8

  # Kills a process and its descendants. Process groups are not available without a terminal or setsid.
  stop() {
    kill -STOP "$1" || return
    for _list in /proc/"$1"/task/*/children; do
      _children=
      read -r _children <"$_list"
      for _child in $_children; do stop "$_child"; done
    done
    kill -KILL "$1"
  }

  # limit SECONDS COMMAND...: returns 137 after the time limit. Many images have no timeout command.
  limit() {
    _limit=$1
    shift
    # The exit keeps a shell between this one and the command, which might be unkillable.
    { "$@"; exit; } &
    _worker=$!
    { sleep "$_limit"; stop $_worker; } &
    _timer=$!
    wait $_worker
    _status=$?
    stop $_timer
    return $_status
  }

  work() {
    limit "$_check_seconds" eval "$_check"
    _result=$?
    # 126 and 127 mean that the check could not run.
    case $_result in 0 | 126 | 127) return 0 ;; esac
    set -- "$_prefix".*.dump
    while [ $# -ge "$_keep" ]; do
      rm -f "${1%.dump}.log" "$1" || return 0
      shift
    done
    umask 022
    # A process that exceeds the file size limit would otherwise dump core.
    ulimit -c 0
    : >"$_file.dump"
    echo "The health check failed with status $_result." >"$_file.log"
    # The kernel enforces both size limits. ulimit counts blocks of 512 bytes.
    {
      (ulimit -f $((_mebibytes * 2048)) && eval "$_dump") 2>&1 >"$_file.dump"
      echo "The dump command ended with status $?." >>"$_file.log"
    } | {
      (ulimit -f 32 && cat >>"$_file.log")
      cat
    }
    return 0
  }

  # Without sleep, every check would time out immediately.
  command -v sleep || exit
  limit $((_seconds - 1)) work
  _result=$?
  [ -f "$_file.log" ] || exit
  [ $_result = 0 ] || echo "The dump was stopped at the time limit." >>"$_file.log"
  [ $(wc -c <"$_file.dump") -lt $((_mebibytes * 1048576)) ] || echo "The dump was cut at the size limit." >>"$_file.log"
) </dev/null >/dev/null 2>&1
exit 0
