#!/bin/sh
# Becomes the program SLOW_PROGRAM, in which every fsync and fdatasync returns SLOW_SYNC_MICROSECONDS late.
# -D keeps the process id, so signals reach the program. --seccomp-bpf leaves all other system calls at their speed.
# But strace stops a new thread at every call until its first traced one, so it also traces those with which glibc and Go begin one.
exec strace -D -f -qq -o /dev/null --seccomp-bpf -e signal=none -e trace=fsync,fdatasync,set_robust_list,sigaltstack \
  -e "inject=fsync,fdatasync:delay_exit=${SLOW_SYNC_MICROSECONDS:?}" "${SLOW_PROGRAM:?}" "$@"
