#!/bin/sh
# Runs a suite, and records its start and its exit code, because it may wait for its turn, and end while test.sh waits for another.
# Arguments: the path of its files without a suffix, the run's fingerprint, and the command.
files=$1
fingerprint=$2
shift 2
# A suite that is told to stop has not passed, whatever it returns. The shell runs this only after the suite has cleaned up.
trap 'exit 143' HUP INT TERM
date +%s > "$files.start"
# A process that outlives the suite must not keep the lock of its queue.
"$@" 9>&-
status=$?
echo "$status $fingerprint" > "$files.status"
exit "$status"
