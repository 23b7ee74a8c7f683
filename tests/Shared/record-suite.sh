#!/usr/bin/env bash
# Runs a suite, and records its times and its exit code, because it may end while test.sh waits for another.
# Arguments: the path of its files without a suffix, the run's fingerprint, and the command.
source "${BASH_SOURCE[0]%/*}/times.sh"
files=$1
fingerprint=$2
shift 2
# A suite that is told to stop has not passed, whatever it returns. The shell runs this only after the suite has cleaned up.
trap 'record_times "$files"; exit 143' HUP INT TERM
"$@"
status=$?
record_times "$files"
echo "$status $fingerprint" > "$files.status"
exit "$status"
