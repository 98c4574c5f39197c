# Part of browser-test.sh: PostgreSQL, two workers and two web programs, each with a folder of its own, behind an nginx that takes them in turn.
# Uses $data, $port, $gateway, serve and free; adds to $started.
postgres=$(postgres_bin) database=$(free) one=$(free) two=$(free)
owner=()
mkdir "$data/postgres"
if [ "$(id -u)" = 0 ]; then
  owner=(setpriv --reuid=postgres --regid=postgres --clear-groups env -C / HOME=/tmp)
  chmod 755 "$data"
  chown postgres "$data/postgres"
fi
"${owner[@]}" $postgres/initdb -D "$data/postgres" -U qingjian -A trust -E UTF8 --locale=C.UTF-8 --no-sync --data-checksums >"$data/postgres.log" || exit 1
"${owner[@]}" $postgres/postgres -D "$data/postgres" -p "$database" -h 127.0.0.1 -k '' -c max_connections=300 >>"$data/postgres.log" 2>&1 &
started+=($!)
for _ in $(seq 200); do $postgres/pg_isready -q -h 127.0.0.1 -p "$database" && break; sleep 0.3; done
dotnet "$server" new-key "$data/master.key" >/dev/null || exit 1

ports=()
program() { # name, roles, port of the pages, further settings
  ports+=("$3")
  serve "$1" "$3" --Cluster:Name="$1" --Cluster:Roles="$2" --Storage:MasterKey="$data/master.key" --Storage:Kind=Postgres \
    --Storage:ConnectionString="Host=127.0.0.1;Port=$database;Username=qingjian;Database=postgres;Maximum Pool Size=50" "${@:4}"
}
program worker1 gateway,worker "$(free)" --Gateway:Address=127.0.0.1 --Gateway:Port="$gateway"
program worker2 worker "$(free)"
program web1 web "$one"
program web2 web "$two"
for each in "${ports[@]}"; do await "$each/health/live"; done

cat >"$data/nginx.conf" <<NGINX
daemon off; master_process off; pid $data/nginx.pid;
events {}
http {
  access_log off;
  client_body_temp_path $data/nginx; proxy_temp_path $data/nginx; fastcgi_temp_path $data/nginx; uwsgi_temp_path $data/nginx; scgi_temp_path $data/nginx;
  upstream web { server 127.0.0.1:$one; server 127.0.0.1:$two; }
  server {
    listen 127.0.0.1:$port;
    client_max_body_size 110m;
    proxy_read_timeout 300s;
    proxy_http_version 1.1;
    proxy_set_header Host \$http_host;
    proxy_set_header X-Forwarded-For \$remote_addr;
    location / { proxy_pass http://web; }
  }
}
NGINX
PATH=$PATH:/usr/sbin nginx -e stderr -c "$data/nginx.conf" >"$data/nginx.log" 2>&1 &
started+=($!)
