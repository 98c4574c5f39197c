# One server. There is no section "bootstrap", so that machines with empty disks never begin an empty database by themselves.
scope: qingjian
name: @name@

restapi:
  listen: @api@
  connect_address: @api@
  certfile: "@run@/cluster.crt"
  keyfile: "@run@/cluster.key"
  cafile: "@run@/cluster.crt"
  verify_client: required

# Only the etcd of this machine is asked, so that no time is spent waiting for that of a dead one.
etcd3:
  hosts: @etcd@
  use_proxies: true
  protocol: https
  cacert: "@run@/cluster.crt"
  cert: "@run@/cluster.crt"
  key: "@run@/cluster.key"

# A replaced primary has no synchronous standby and can answer no commit, so its machine need not be reset.
watchdog:
  mode: "off"

postgresql:
  listen: @me@
  connect_address: @me@
  data_dir: "@data@"
  bin_dir: "@BIN@"
  pgpass: "@run@/pgpass"
  authentication:
    superuser: &administrator
      username: qingjian_admin
      password: '@quoted_password@'
      sslmode: require
      channel_binding: require
    replication: *administrator
  pg_hba:
    # For pgBackRest. Only the user of the server can enter the folder of the socket.
    - local all qingjian_admin trust
    - hostssl all,replication all all scram-sha-256
  use_pg_rewind: true
  remove_data_directory_on_rewind_failure: true
  basebackup:
    checkpoint: fast
  recovery_conf:
    # Only a standby that is behind reads the archive. A fail-over must not wait for a mount that hangs.
    restore_command: test -e "@run@/behind" && timeout -s KILL 30 pgbackrest archive-get %f "%p" || exit 1
  parameters:
    unix_socket_directories: "@run@"
    ssl: "on"
    ssl_cert_file: "@run@/cluster.crt"
    ssl_key_file: "@run@/cluster.key"
    wal_sender_timeout: 10s
    wal_receiver_timeout: 10s
    wal_retrieve_retry_interval: 500ms
    archive_mode: "on"
    archive_timeout: 60s
    # A mount that hangs has to count as a failure, or nobody is told.
    archive_command: sh -c 'timeout -s KILL 120 pgbackrest archive-push "$0" || exit 1' "%p"
    # From these the health page knows which standby is missing.
    qingjian.servers: s1,s2,s3
    qingjian.server: @name@
