# shellcheck shell=sh disable=SC2154
# Follows ceph-host.sh, and uses its names: what Debian 13's ceph-mgr needs to load its modules.

# Debian 13's bcrypt can't be loaded twice in one process, and each module of Ceph 18's ceph-mgr imports it. Without
# those modules, nothing balances the disks or grows the pool. Debian 12 gets this too, for the day of its upgrade.
mend_mgr_modules() {
  install -dm 755 /etc/ceph/python /etc/systemd/system/ceph-mgr@.service.d
  put /etc/ceph/python/bcrypt.py 644 <<'X'
"""Loads the real bcrypt only for a module of ceph-mgr that uses it: https://tracker.ceph.com/issues/64213"""
import importlib
import os
import sys


def __getattr__(name):
    if name.startswith("__"):
        raise AttributeError(name)
    here = os.path.dirname(__file__)
    if here in sys.path:
        sys.path[:] = [folder for folder in sys.path if folder != here]
        del sys.modules["bcrypt"]
    return getattr(importlib.import_module("bcrypt"), name)
X
  put /etc/ceph/python/sitecustomize.py 644 <<'X'
"""Gives each module of ceph-mgr a NOTIFY_TYPES. Ceph 18 reports a crash for each that has none, at each start."""
import sys
from importlib.machinery import PathFinder


class DefaultNotifyTypes:
    @staticmethod
    def find_spec(name, path, target=None):
        spec = PathFinder.find_spec(name, path) if name == "mgr_module" else None
        if spec:
            run = spec.loader.exec_module

            def run_and_set(module):
                run(module)
                module.MgrModule.NOTIFY_TYPES = []

            spec.loader.exec_module = run_and_set
        return spec


sys.meta_path.insert(0, DefaultNotifyTypes)
X
  printf '[Service]\nEnvironment=PYTHONPATH=/etc/ceph/python\n' |
    put /etc/systemd/system/ceph-mgr@.service.d/lazy-bcrypt.conf 644
  systemctl daemon-reload
}
