# probe HOST PORT: repeats a tcpSocket probe. Returns 127 if the result is unknown.
probe() {
  [ -n "$1" ] || return 127
  if command -v bash; then
    bash -c ': <"/dev/tcp/$0/$1"' "$1" "$2"
  else
    # An nc without -z would fail like a closed port.
    case $(nc -h 2>&1) in *[[:space:]]-z*) nc -z "$1" "$2" ;; *) return 127 ;; esac
  fi
}
