# probe SCHEME HOST PORT PATH HEADER...: repeats an httpGet probe. Returns 127 if the result is unknown.
# Redirects count as healthy. The kubelet does not follow a redirect to another host either.
probe() {
  _scheme=$1 _host=$2 _port=$3 _path=$4
  shift 4
  case $_host in '') return 127 ;; *:*) _server=[$_host]:$_port ;; *) _server=$_host:$_port ;; esac
  unset http_proxy https_proxy all_proxy HTTP_PROXY HTTPS_PROXY ALL_PROXY
  export LC_ALL=C
  if command -v curl; then
    for _header; do shift; set -- "$@" -H "$_header"; done
    _code=$(curl -q -gks -o /dev/null -w '%{http_code}' "$@" "$_scheme://$_server$_path")
    # These exit codes are failures of the server. Others, such as a missing protocol, are failures of curl.
    case $? in 0) ;; 7 | 18 | 28 | 52 | 55 | 56) return 1 ;; *) return 127 ;; esac
  elif [ "$_scheme" = http ] && command -v bash; then
    case "$*" in Host:* | *' Host:'*) ;; *) set -- "Host: $_server" "$@" ;; esac
    _code=$(bash -c 'exec 3<>"/dev/tcp/$0/$1" && shift && printf "%s\r\n" "$@" >&3 && read -r _ c _ <&3 && echo "$c"' \
      "$_host" "$_port" "GET $_path HTTP/1.1" "$@" 'Connection: close' '') || return 1
  elif command -v wget; then
    for _header; do shift; set -- "$@" --header "$_header"; done
    case $(wget --help 2>&1) in *max-redirect*) set -- --max-redirect 0 "$@" ;; esac
    [ "$_scheme" = http ] || set -- --no-check-certificate "$@"
    # Do not wait for wget after the first response, because the wget of BusyBox always follows redirects.
    _code=$( (wget -S -t 1 -O /dev/null "$@" "$_scheme://$_server$_path" 2>&1 &) | while read -r _first _rest; do
      # With HTTPS, a lost connection can also mean that wget does not support the server's version of TLS.
      case "$_scheme $_first $_rest" in
        ("$_scheme HTTP/"*) echo "${_rest%% *}"; break ;;
        (*'onnection refused'* | 'http '*'onnection reset'*) echo 0; break ;;
        ('http '*'No data received'* | 'http '*'error getting response'*) echo 0; break ;;
      esac
    done)
  else
    return 127
  fi
  case $_code in '') return 127 ;; [23]*) return 0 ;; *) return 1 ;; esac
}
