# shellcheck shell=bash
# PostgreSQL servers of a benchmark's own, on free ports of this machine.
bin=$(. scripts/setup.sh; postgres_bin) || { echo "The benchmarks need PostgreSQL 15 or later: apt-get install postgresql" >&2; exit 2; }
as=()
[ "$(id -u)" -ne 0 ] || as=(setpriv --reuid=postgres --regid=postgres --clear-groups env -C / HOME=/tmp)

free_port() { node -e 'const s=require("net").createServer();s.listen(0,"127.0.0.1",()=>{console.log(s.address().port);s.close()})'; }
server_folder() { install -d -m 700 ${as:+-o postgres} "$1"; }
make_server() { # folder
  server_folder "$1"
  "${as[@]}" "$bin/initdb" -D "$1" -U qingjian -A trust -E UTF8 --locale=C.UTF-8 --data-checksums >/dev/null
}
start_server() { # folder, port, settings
  "${as[@]}" "$bin/pg_ctl" -D "$1" -w -l "$1/server.log" start -o "-p $2 -c listen_addresses=127.0.0.1 -c unix_socket_directories= $3" >/dev/null
}
stop_server() { [ ! -f "$1/postmaster.pid" ] || "${as[@]}" "$bin/pg_ctl" -D "$1" -m immediate -w stop >/dev/null; }
