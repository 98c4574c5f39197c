# Part of qingjian-cluster: the commands that give one machine the data which the other two then copy.
# Each begins a generation, which is a line in the archive: its time, the last timeline before it, and the servers. A machine that finds a newer
# generation there sets its own data aside. Otherwise two machines with the data from before a restore would outvote the restored one.

generations() { timeout -s KILL 5 cat "$ARCHIVE/generations" 2>/dev/null; }
newest_generation() { generations | grep -F " $SERVERS" | tail -1 | cut -d' ' -f1; }
own_generation() { cat "$FOLDER/generation" 2>/dev/null || echo 0; }

set_aside() {
  local aside
  aside=$data.before-$(date +%Y%m%d-%H%M%S)
  [ ! -d "$data" ] || { mv -T "$data" "$aside"; say "原来的数据已移到 $aside，确认不再需要后可以删除。"; }
}

enter_generation() {
  rm -rf "$FOLDER/etcd"
  echo "$1" >"$FOLDER/generation.new"
  sync "$FOLDER/generation.new"
  mv "$FOLDER/generation.new" "$FOLDER/generation"
  sync "$FOLDER"
}

# A machine that has data starts without the archive too.
follow_generation() {
  local newest
  rm -f "$run/behind"
  until newest=$(newest_generation); do
    [ "$(own_generation)" -eq 0 ] || { say "读不到归档 $ARCHIVE。数据库照常启动；请检查它是否已挂载。"; return; }
    say "等待归档 $ARCHIVE：三台要挂载同一个目录，用户 postgres 的编号要相同，并且已在一台上执行 qingjian-cluster first。"
    pause 10
  done
  touch "$run/behind"
  [ "$newest" -le "$(own_generation)" ] || { set_aside; enter_generation "$newest"; }
}

# begin_generation LAST-TIMELINE [FOLDER]: with the data of that folder, or else with those that the machine has.
begin_generation() {
  local now=$(now) newest
  newest=$(newest_generation) || newest=$(own_generation)
  [ "$now" -gt "$newest" ] || now=$((newest + 1))
  [ $# -eq 1 ] || { set_aside; mv -T "$2" "$data"; }
  enter_generation "$now"
  echo "$now $1 $SERVERS" >>"$ARCHIVE/generations"
  sync "$ARCHIVE/generations"
}

demand_archive() { [[ -d $ARCHIVE && -w $ARCHIVE ]] || refuse "数据库的用户不能写归档目录 $ARCHIVE。请先挂载它，再执行 chown postgres: $ARCHIVE。"; }

demand_nothing_yet() {
  lock
  demand_archive
  [ ! -e "$data" ] || refuse "$data 已经存在。这条命令只在一台机器上执行一次。"
  [[ ! -e $ARCHIVE/generations && ! -e $ARCHIVE/backup ]] ||
    refuse "$ARCHIVE 已经属于一个数据库。第二、三台直接启动服务即可；要恢复数据，请执行 qingjian-cluster restore；要全新安装，请换一个空的归档目录。"
  rm -rf "$data.new"
}

demand_all_stopped() {
  local server
  lock
  demand_archive
  for server in "${servers[@]}"; do
    ! timeout 3 bash -c ': <"/dev/tcp/${0/://}"' "$(beside "$server" 3)" 2>/dev/null ||
      refuse "${server%:*} 还在运行。请先在三台机器上都执行 systemctl stop qingjian qingjian-cluster。"
  done
}

first() {
  demand_nothing_yet
  "$BIN/initdb" -D "$data.new" -U qingjian_admin -A reject -E UTF8 --locale=C.UTF-8 --data-checksums >/dev/null
  "$BIN/postgres" --single -D "$data.new" -c exit_on_error=on -c log_checkpoints=off postgres >/dev/null <<SQL
ALTER ROLE qingjian_admin PASSWORD '${ADMIN_PASSWORD//\'/\'\'}'
CREATE ROLE qingjian LOGIN CREATEDB PASSWORD '${HOUSE_PASSWORD//\'/\'\'}' IN ROLE pg_read_all_stats
CREATE DATABASE qingjian OWNER qingjian
SQL
  # Commits wait also at a moment at which Patroni has named no standby.
  echo "synchronous_standby_names = '*'" >>"$data.new/postgresql.conf"
  # The RPM builds would log into the data folder, but the messages send people to the journal.
  echo "logging_collector = off" >>"$data.new/postgresql.conf"
  begin_generation 0 "$data.new"
  pgbackrest stanza-create --no-online
  say "数据库已建好。现在在三台机器上执行 systemctl enable --now qingjian-cluster。"
}

# adopt SERVER...: copies the primary of qingjian-db, whose own data stay as they are.
adopt() {
  local primary
  demand_nothing_yet
  primary=$(writer "$@") || refuse "没有找到 qingjian-db 的主库。请让三台机器上的数据库继续运行；已经停止的，请装回原来的安装包再启动。"
  demand_no_program "$primary"
  say "从 $primary 复制数据。"
  connect "$primary" "$BIN/pg_basebackup" -D "$data.new" --checkpoint=fast || refuse "没有复制完，原因见上。请确认 $FOLDER 放得下整个数据库，再执行一次。"
  demand_no_program "$primary"
  "$BIN/postgres" --single -D "$data.new" -c log_min_messages=fatal postgres >/dev/null
  begin_generation 0 "$data.new"
  pgbackrest stanza-create --no-online
  say "已复制。现在先在三台机器上执行 systemctl stop qingjian-db，再在三台上执行 systemctl enable --now qingjian-cluster。"
}

demand_no_program() {
  [ "$(ask "$1" "SELECT count(*) FROM pg_stat_activity WHERE usename = 'qingjian'")" = 0 ] ||
    refuse "还有清鉴程序连着数据库，它以后写入的数据不会被复制。请先在三台机器上执行 systemctl disable --now qingjian。"
}

take_over() {
  [ "$1" = --accept-loss ] ||
    refuse "最后应答的数据可能只在另两台上。只要还能修好其中一台，就不要用这条命令。确实修不好的，请执行 qingjian-cluster take-over --accept-loss。"
  demand_all_stopped
  [ -e "$data/global/pg_control" ] || refuse "这台机器上没有数据。请到还有数据的那一台上执行；三台都没有的，请执行 qingjian-cluster restore。"
  begin_generation "$(last_timeline)"
  say "集群将以这一台的数据重建。现在在三台机器上执行 systemctl start qingjian-cluster。"
}
