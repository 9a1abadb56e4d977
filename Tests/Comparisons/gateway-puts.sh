#!/usr/bin/env bash
# 1-KiB puts per second through the gateway and through etcd: 100 clients on 10 connections. Orrery
# writes nothing to disk, so etcd's data is on tmpfs. Needs h2load (Debian's nghttp2-client), etcd,
# etcdctl and an optimised build with the gateways.
#
#   Tests/Comparisons/gateway-puts.sh .build/release/orrery [ROUNDS] [PUTS]
set -euo pipefail
orrery=${1:?the orrery to measure}
rounds=${2:-5}
count=${3:-20000}
tmpfs=${TMPFS:-/dev/shm}
[ "$(stat -f -c %T "$tmpfs")" = tmpfs ] || { echo "$tmpfs is not tmpfs; set TMPFS" >&2; exit 2; }
work=$(mktemp -d -p "$tmpfs")
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf "$work"' EXIT

# A gRPC message with a PutRequest: field 1 the key, field 2 the value of 1024 bytes.
{
  printf '\0\0\0\4\x13\x0a\x0eload/bench/key\x12\x80\x08'
  printf 'v%.0s' $(seq 1024)
} >"$work/put"

"$orrery" serve --masters 1 --workers 0 --etcd external --etcd-members 1 --paused \
  --etcd-listen 127.0.0.1:23790 >/dev/null &
etcd --data-dir "$work/etcd" --log-level error --quota-backend-bytes 8000000000 \
  --listen-client-urls http://127.0.0.1:23800 --advertise-client-urls http://127.0.0.1:23800 \
  --listen-peer-urls http://127.0.0.1:23801 >/dev/null 2>&1 &
sleep 5
[ "$(jobs -pr | wc -l)" = 2 ] || { echo "a server did not start; are its ports free?" >&2; exit 2; }
etcd --version | sed -n 1p

# How many revisions the key has. h2load sees only HTTP's status, which is 200 for a failed put too.
revisions() {
  ETCDCTL_API=3 etcdctl --endpoints "127.0.0.1:$1" get load/bench/key -w fields |
    awk '/"Version"/ {version = $3} END {print version + 0}'
}
puts() {
  h2load -n "$count" -c 10 -m 10 -H content-type:application/grpc -H te:trailers -d "$work/put" \
    "http://127.0.0.1:$1/etcdserverpb.KV/Put" | awk '/finished in/ {print int($4)}'
  [ "$(revisions "$1")" = $((round * count)) ] || { echo "port $1 lost puts" >&2; exit 1; }
}
median() { sort -n "$1" | awk '{rate[NR] = $1} END {print rate[int((NR + 1) / 2)]}'; }

for round in $(seq "$rounds"); do
  puts 23790 >>"$work/ours"
  puts 23800 >>"$work/theirs"
  echo "round $round: orrery $(tail -1 "$work/ours"), etcd $(tail -1 "$work/theirs")"
done
echo "median: orrery $(median "$work/ours"), etcd $(median "$work/theirs") puts/s"
