#!/bin/sh
# Runs Temporal in a network namespace that has only loopback.
# Unix sockets in the current folder connect it with two ports of the host.
#   isolated-temporal.sh PROGRAM GRPC_PORT HTTP_PORT
set -eu
PATH="$PATH:/usr/sbin"
exec >output 2>&1

socat "TCP-LISTEN:$2,bind=127.0.0.1,fork,reuseaddr,backlog=64" UNIX-CONNECT:grpc &
socat "TCP-LISTEN:$3,bind=127.0.0.1,fork,reuseaddr,backlog=64" UNIX-CONNECT:http &
exec unshare --net sh -es "$1" <<'INSIDE'
ip link set lo up
socat UNIX-LISTEN:grpc,fork,backlog=64 TCP:127.0.0.1:7233 &
socat UNIX-LISTEN:http,fork,backlog=64 TCP:127.0.0.1:7243 &
exec "$1" server start-dev --headless --http-port=7243
INSIDE
