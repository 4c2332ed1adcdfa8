# Usage: sh DIRECTORY/supervise.sh DEADLINE ID
#
# Runs DIRECTORY/command.sh, kills it at DEADLINE (seconds since 1970), and deletes DIRECTORY. Prints
# <ID>output<ID>errors<ID>status<ID>, where the status is the exit code or "timeout".
#
# timeout(1) is not used: macOS lacks it, and it does not kill children in other process groups.
# Variables have a prefix, because an assignment would change an exported variable of the same name.
grey_directory=${0%/*}
grey_deadline=$1

# The step's PATH might lack the standard utilities.
grey_path=$PATH
PATH=$PATH:/usr/bin:/bin

has_time() {
    [ "$(date +%s)" -lt "$grey_deadline" ]
}

# Prints a process and its descendants.
process_tree() {
    echo "$1"
    for grey_child in $(cat /proc/"$1"/task/*/children || pgrep -P "$1"); do
        process_tree "$grey_child"
    done
}

# Sends a signal to processes, and to the process groups that they lead.
signal() {
    for grey_target in $2; do
        kill "-$1" "-$grey_target" || kill "-$1" "$grey_target"
    done
} 2>/dev/null

if [ "$2" = watchdog ]; then
    trap '' HUP TERM
    while kill -0 "$3" && has_time; do
        sleep 1
    done
    if kill -0 "$3"; then
        touch "$grey_directory/expired"
        grey_processes=$(process_tree "$3")
        signal TERM "$grey_processes"
        sleep 2
        signal KILL "$grey_processes $(process_tree "$3")"
    fi
    kill -KILL "-$3"
    # The supervisor still needs the directory, unless it has been killed.
    kill -0 "$4" || rm -rf "$grey_directory"
    exit
fi

trap 'rm -rf "$grey_directory"' EXIT
trap exit PIPE
printf '<%s>' "$2"
grey_status=timeout
if has_time; then
    # The command and its watchdog get their own process groups, so that a signal to the caller's group misses both.
    grey_setsid=$(command -v setsid) || set -m
    grey_shell=$(command -v sh)
    PATH=$grey_path ${grey_setsid:+"$grey_setsid"} "$grey_shell" "$grey_directory/command.sh" \
        </dev/null 2>"$grey_directory/errors" &
    grey_command=$!
    ${grey_setsid:+"$grey_setsid"} sh "$0" "$grey_deadline" watchdog "$grey_command" $$ </dev/null >/dev/null 2>&1 &
    grey_watchdog=$!
    set +m
    trap '' HUP INT TERM
    wait "$grey_command"
    grey_status=$?
    if [ -e "$grey_directory/expired" ]; then
        grey_status=timeout
    else
        # A background process must not change the cluster after the command has ended.
        kill -KILL "-$grey_command"
        signal KILL "$grey_watchdog"
    fi
    wait "$grey_watchdog"
fi 2>/dev/null
printf '<%s>' "$2"
tail -c 1000000 "$grey_directory/errors" 2>/dev/null
printf '<%s>%s<%s>\n' "$2" "$grey_status" "$2"
