# threads SECONDS TEXT: prints a thread dump of each JVM in this container whose command line contains TEXT.
# Uses "limit" from hook.sh. Reads only those files of /proc that are also readable for another user's process.
threads() {
  # These options would also apply to jcmd, which would then open the app's debug port or allocate the app's heap.
  unset JAVA_TOOL_OPTIONS _JAVA_OPTIONS JDK_JAVA_OPTIONS
  read -r _own </proc/self/mountinfo
  _found=
  for _proc in /proc/[0-9]*; do
    _line= _mount=
    { read -r _line <"$_proc/cmdline"; } 2>/dev/null
    case $_line in *"$2"*) ;; *) continue ;; esac
    # If the pod shares its process namespace, the processes of other containers have other mounts.
    read -r _mount <"$_proc/mountinfo"
    [ "$_mount" = "$_own" ] && is_jvm || continue
    _found=1 _pid=${_proc#/proc/}
    _jcmd=$(readlink "$_proc/exe")
    _jcmd=${_jcmd%/*}/jcmd
    [ -x "$_jcmd" ] || _jcmd=$(command -v jcmd)
    # jcmd sends SIGQUIT too, unless the JVM already listens for it.
    if [ -n "$_jcmd" ] && { [ -n "$_quit" ] || [ -S "/tmp/.java_pid$_pid" ]; }; then
      limit "$1" "$_jcmd" -J-Xmx32m -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 "$_pid" Thread.print -l && continue
      # With this file, the JVM would take the next SIGQUIT as a request to attach.
      rm -f "$_proc/cwd/.attach_pid$_pid" "/tmp/.attach_pid$_pid"
    fi
    echo "jcmd is missing or got no response from process $_pid. The kernel reports:"
    cat "$_proc/status" "$_proc"/task/*/stat
    if [ -n "$_quit" ] && kill -QUIT "$_pid"; then
      echo "Sent SIGQUIT. If the JVM responded, 'kubectl logs --previous' shows the thread dump."
      sleep 1
    fi
  done
  [ -n "$_found" ] || { echo "No JVM was found." >&2; return 1; }
}

# Also sets _quit if the process handles SIGQUIT. That signal would kill any other process, such as a JVM with -Xrs.
is_jvm() {
  _quit=
  while read -r _key _value; do
    case $_key$_value in SigCgt:*[4567cdef]) _quit=1 ;; esac
  done <"$_proc/status"
  for _task in "$_proc"/task/*/comm; do
    read -r _name <"$_task"
    # Java 8 does not name its threads.
    case $_name:$_quit in 'VM Thread':* | java:1) return 0 ;; esac
  done
  return 1
}
