# Part of qingjian-cluster: base backups and restores, by pgBackRest.

# catalogue FILTER: asks jq about what the archive holds.
catalogue() { timeout -s KILL 30 pgbackrest info --output=json 2>/dev/null | jq -er ".[0] | $1 // empty"; }
last_timeline() { local last; last=$(catalogue '.archive[-1].max') || last=0; echo $((16#${last:0:8})); }
moment() { date -d "@$1" '+%F %T'; }

archive_status() {
  local span
  span=$(catalogue '.backup | select(length > 0) | "\(.[0].timestamp.stop) \(.[-1].timestamp.stop)"') || { echo "归档里读不到基础备份。"; return 1; }
  echo "最近的基础备份：$(moment "${span#* }")。最早可以恢复到 $(moment $((${span% *} + 1)))。"
  [ $(($(now) - ${span#* })) -lt $((2 * 86400)) ] || { echo "已经两天没有做成基础备份。"; return 1; }
  [ "$(ask "$1" "SELECT last_failed_time IS NULL OR last_failed_time < last_archived_time FROM pg_stat_archiver")" = t ] ||
    { echo "日志存不进归档，正在占用主库的磁盘。"; return 1; }
}

# One is due each night at two, and after each change of the primary, because the former one may have died with log that it had not archived.
backup_if_due() {
  local timeline night=$((($(now) + 6 * 3600) / 86400 * 86400 - 6 * 3600))
  # An empty folder may be a mount point without its disk, so only a person begins an archive in one.
  generations >/dev/null || refuse "读不到归档 $ARCHIVE。请检查它是否已挂载；换了空目录的，请执行 qingjian-cluster backup。"
  timeline=$(ask "$me" "SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8)")
  catalogue ".backup[-1] | .timestamp.stop >= $night and .archive.stop[:8] == \"$timeline\"" >/dev/null || backup
}

# A full backup once a week, and otherwise what has changed since. pgBackRest then deletes the backups and the log that are no longer to be kept.
backup() {
  local type=full
  [ "$(ask "$me" "SELECT pg_is_in_recovery()")" = f ] || refuse "这台机器不是主库。请到主库上执行；qingjian-cluster status 显示哪一台是主库。"
  demand_archive
  exec 8>"$run/backup-lock"
  flock -n 8 || { say "等待正在进行的备份结束。"; flock 8; }
  [ -e "$ARCHIVE/generations" ] || echo "$(own_generation) 0 $SERVERS" >"$ARCHIVE/generations"
  ! catalogue "any(.backup[]; .type == \"full\" and .timestamp.start > now - 6.5 * 86400)" >/dev/null || type=diff
  pgbackrest stanza-create && nice pgbackrest backup --type=$type || refuse "基础备份没有做成，原因见上。请检查 $ARCHIVE 是否已挂载、是否已满。"
  # The health page reads this.
  ask "$me" "SET synchronous_commit = local; COMMENT ON DATABASE postgres IS 'qingjian base backup $(now)'"
  say "基础备份已存入 $ARCHIVE。"
}

# restore [TIME]: nothing is replaced before the log has been replayed to its goal.
restore() {
  local new=$data.new target=() until chosen timeline last end
  if [ -n "$1" ]; then
    [[ $1 =~ ^[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}[\ T][0-9]{1,2}:[0-9]{2} ]] && until=$(date -d "$1" +%s 2>/dev/null) ||
      refuse "读不懂时间“$1”。请写北京时间，例如：qingjian-cluster restore 2026-12-23 14:05:00"
    [ "$until" -le "$(now)" ] || refuse "$(moment "$until") 还没有到。要恢复到归档的最后，请不写时间。"
  fi
  demand_all_stopped
  last=$(catalogue 'select(.backup | length > 0) | .archive[-1].max') ||
    refuse "$ARCHIVE 里读不到基础备份。请检查它是否已挂载，设置里的 ARCHIVE_PASSWORD 是不是归档时的那一个。"
  if [ -n "$1" ]; then
    chosen=$(catalogue "[.backup[] | select(.timestamp.stop < $until)][-1].label") ||
      refuse "归档里没有这么早的数据，最早可以恢复到 $(moment "$(catalogue '.backup[0].timestamp.stop + 1')")。"
    # The time may lie in what an earlier restore has left behind.
    timeline=$(generations | awk -v until="$until" '$1 > until && $2 > 0 && !found++ { print $2 }') || true
    target=(--set="$chosen" --type=time --target="$(moment "$until")+08" --target-action=promote --target-timeline="${timeline:-latest}")
  fi
  say "取出基础备份。"
  rm -rf "$new"
  pgbackrest restore --pg1-path="$new" "${target[@]}" || refuse "基础备份没有取出，原因见上。磁盘已满的请腾出空间；备份损坏的请给一个更早的时间。现有的数据没有改动。"
  say "回放日志。"
  replay "$new"
  # PostgreSQL takes a missing segment for the end of the log.
  end=$(awk 'NF { end = $2 } END { print end }' "$(find "$new/pg_wal" -maxdepth 1 -name '*.history' | sort | tail -1)")
  [ -n "$1" ] || [ $((16#${end%/*} << 32 | 16#${end#*/})) -gt $((16#${last:8:8} << 32 | 16#${last:16:8} << 24)) ] ||
    refuse "归档中间缺了日志，或者有损坏。请找回文件再恢复；找不回的，请给一个缺口之前的时间。$(reached)现有的数据没有改动。"
  sed -i -E '/^(recovery_target|restore_command)/d' "$new/postgresql.auto.conf"
  leave_mark "$new" "${until:-}"
  begin_generation $((16#${last:0:8})) "$new"
  say "已恢复。$(reached)现在在三台机器上执行 systemctl start qingjian-cluster。"
  say "存证日志也回到了那个时间。请把各台 Evidence:SecondPlace（默认 /var/lib/qingjian/evidence-second）里的检查点移到别处保存，执行 qingjian check，最后启动 qingjian。"
  say "恢复出的系统只能查看。核对无误后，请在一台上执行 qingjian confirm-restore。"
  say "此后发出的文书不在恢复的数据里。为免重号，页面上暂时不能给文书编号：请安全管理员登录，办理待办里的“核对已用的文号”。"
  say "线索、任务、笔录、督办单等的编号会自动跳到六位数，明年仍从 1 号编起。"
}

last_commit() { sed -nE 's/.*last completed transaction was at log time ([-0-9]+ [0-9:]+).*/\1/p' "$FOLDER/restore.log" | tail -1; }
reached() { last_commit | sed 's/.*/最后一笔数据写于 &。/'; }

# leave_mark FOLDER [SECONDS]: the row by which the program learns of the restore and of the time that the data reach (RestoreMark.cs).
leave_mark() {
  local at=${2:+@$2} row
  [ -n "$at" ] || at=$(last_commit)
  [ -n "$at" ] || at=@$(catalogue '.backup[-1].timestamp.stop')
  row="INSERT INTO platform_inbox (listener, fact_id, at) VALUES ('restore', $(date -d "$at" +%s)000, $(now)000) ON CONFLICT DO NOTHING"
  "$BIN/postgres" --single -D "$1" -c exit_on_error=on -c synchronous_commit=local qingjian >>"$FOLDER/restore.log" 2>&1 \
    <<<"DO \$\$ BEGIN IF to_regclass('platform_inbox') IS NOT NULL THEN $row; END IF; END \$\$" ||
    refuse "恢复出的数据库不能写入，详情见 $FOLDER/restore.log。磁盘已满的请腾出空间，再恢复一次。现有的数据没有改动。"
}

# No program reaches this server, and its new timeline enters the archive only once the cluster runs on it.
replay() {
  local server
  "$BIN/postgres" -D "$1" -h '' -k "$run" -c ssl=off -c hot_standby=off -c archive_command= -c hba_file="$1/pg_hba.conf" -c ident_file="$1/pg_ident.conf" \
    -c timezone=Asia/Shanghai -c logging_collector=off >"$FOLDER/restore.log" 2>&1 &
  server=$!
  trap "kill -QUIT $server 2>/dev/null || true" EXIT
  until [ ! -e "$1/recovery.signal" ] && grep -qs '^ready' "$1/postmaster.pid"; do
    lives $server || refuse "日志没有回放完，详情见 $FOLDER/restore.log。$(reached)归档损坏或者到不了所给的时间时，请给一个更早的时间。现有的数据没有改动。"
    sleep 0.5
  done
  kill -INT $server
  wait $server
  trap - EXIT
}
