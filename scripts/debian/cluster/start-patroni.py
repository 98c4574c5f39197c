"""Starts Patroni with two stricter rules for its leader key.

In Patroni 3.0.2 a primary that was frozen still believes that it leads when it wakes. It writes its name over that of its successor, or takes
the key if that is free. The other servers then rewind to it, and lose all that was answered since the fail-over.
"""
import base64
import sys

from patroni.__main__ import main
from patroni.dcs import SyncState, catch_return_false_exception
from patroni.dcs.etcd3 import Etcd3, build_range_request
from patroni.version import __version__

acquire = Etcd3.attempt_to_acquire_leader


def renew_own_lease_only(etcd):
    """The key is never written here: it is ours for as long as the lease lives with which it was taken."""
    leader = etcd.cluster and etcd.cluster.leader
    etcd._run_and_handle_exceptions(etcd._do_refresh_lease, True)
    return bool(leader and etcd._lease and leader.session == etcd._lease)


def has_all_commits(etcd):
    """Whether this is the last primary or a synchronous standby of it. A majority of etcd is asked, because Patroni's cache may be old."""
    found = etcd._run_and_handle_exceptions(etcd._client.call_rpc, '/kv/range', build_range_request(etcd.sync_path)).get('kvs')
    return not found or SyncState.from_node(None, base64.b64decode(found[0]['value']).decode()).matches(etcd._name)


def acquire_with_all_commits_only(etcd):
    # The first question keeps a stale server from holding the key even for a moment. The second covers a freeze between question and taking.
    if not (has_all_commits(etcd) and acquire(etcd)):
        return False
    keep = False
    try:
        keep = has_all_commits(etcd)
    finally:
        if not keep:
            # The lease is renewed no more, so the key expires.
            etcd._lease = None
    return keep


if __name__ == '__main__':
    if __version__ != '3.0.2':
        sys.exit(f'清鉴只在 Debian 12 的 Patroni 3.0.2 上验证过切换时不丢数据，这台机器装的是 {__version__}。请安装 3.0.2。')
    Etcd3._update_leader = catch_return_false_exception(renew_own_lease_only)
    Etcd3.attempt_to_acquire_leader = catch_return_false_exception(acquire_with_all_commits_only)
    main()
