"""Detect folders where a database file is unsafe: cloud-synchronised folders and network drives."""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Mapping
from contextlib import suppress
from enum import StrEnum
from pathlib import Path, PurePath

_SYNCHRONISED = re.compile(
    r"(onedrive|dropbox|google ?drive|drivefs|(mon|my) drive|icloud ?drive|mobile documents|cloudstorage|nextcloud"
    r"|owncloud|kdrive|pcloud ?drive|pcloud|synology ?drive|megasync|box sync|seafile|proton drive|hubic"
    r"|drives? partagés|shared drives|\.shortcut-targets-by-id"  # what others share through Google Drive
    r"|mega$)"  # also an ordinary word, as in « Mega loto »
    r"(?![^\W_])"
)
_ONEDRIVE_VARIABLES = ("OneDrive", "OneDriveCommercial", "OneDriveConsumer")
_SYNC_ROOTS_KEY = r"SOFTWARE\Microsoft\Windows\CurrentVersion\Explorer\SyncRootManager"
_ONEDRIVE_LIBRARIES_KEY = r"Software\SyncEngines\Providers\OneDrive"
_NETWORK_KINDS = frozenset(
    (
        "afs",
        "autofs",
        "ceph",
        "cifs",
        "davfs",
        "fuse.davfs",
        "fuse.davfs2",
        "fuse.glusterfs",
        "fuse.gvfsd-fuse",
        "fuse.rclone",
        "fuse.sshfs",
        "glusterfs",
        "ncpfs",
        "nfs",
        "nfs4",
        "smb3",
        "smbfs",
        "sshfs",
    )
)
_MOUNTS = Path("/proc/mounts")
_DRIVE_REMOTE = 4


class LocationRisk(StrEnum):
    """List the reasons why a location is unsafe for a SQLite file."""

    SYNCHRONISED = "synchronised"
    NETWORK = "network"


def detect_location_risk(file: PurePath, environment: Mapping[str, str] = os.environ) -> LocationRisk | None:
    """Return the risk of a file's location, or None for an ordinary local disk."""
    if is_synchronised(file, environment):
        return LocationRisk.SYNCHRONISED
    return LocationRisk.NETWORK if is_network_path(file) else None


def is_on_same_disk(copy: Path, file: Path) -> bool:
    """Return whether a copy would be lost with the original's disk; false in a cloud-synchronised folder."""
    try:
        return copy.parent.stat().st_dev == file.stat().st_dev and not is_synchronised(copy)
    except OSError:
        return False


def is_synchronised(file: PurePath, environment: Mapping[str, str] = os.environ) -> bool:
    """Return whether a file is in a folder of OneDrive, Dropbox, Google Drive or a similar service."""
    return find_synchronised_root(file, environment) is not None


def find_synchronised_root(file: PurePath, environment: Mapping[str, str] = os.environ) -> PurePath | None:
    """Return the folder of the synchronisation service that holds a file, or None."""
    for parent in file.parents:
        if _SYNCHRONISED.match(parent.name.casefold()):
            return parent

    roots = [environment.get(variable) for variable in _ONEDRIVE_VARIABLES]
    for root in (*roots, *_list_registered_roots()):
        if root and file.is_relative_to(root):
            return type(file)(root)
    return None


def _list_registered_roots() -> list[str]:
    """Return the folders that Windows knows to be synchronised. Nothing in a SharePoint library's path says so."""
    roots: list[object] = []
    if sys.platform == "win32":
        import winreg

        def list_subkeys(hive: int, path: str) -> list[str]:
            with suppress(OSError), winreg.OpenKey(hive, path) as key:
                return [rf"{path}\{winreg.EnumKey(key, index)}" for index in range(winreg.QueryInfoKey(key)[0])]
            return []

        for provider in list_subkeys(winreg.HKEY_LOCAL_MACHINE, _SYNC_ROOTS_KEY):
            with suppress(OSError), winreg.OpenKey(winreg.HKEY_LOCAL_MACHINE, rf"{provider}\UserSyncRoots") as key:
                roots += [winreg.EnumValue(key, index)[1] for index in range(winreg.QueryInfoKey(key)[1])]
        for library in list_subkeys(winreg.HKEY_CURRENT_USER, _ONEDRIVE_LIBRARIES_KEY):
            with suppress(OSError), winreg.OpenKey(winreg.HKEY_CURRENT_USER, library) as key:
                roots.append(winreg.QueryValueEx(key, "MountPoint")[0])
    return [root for root in roots if isinstance(root, str)]


def is_network_path(file: PurePath) -> bool:
    """Return whether a path is on a network file system."""
    text = str(file)
    if text.startswith(("\\\\?\\", "\\\\.\\")):
        return text[4:].upper().startswith("UNC\\")
    if text.startswith(("\\\\", "//")):
        return True

    if sys.platform == "win32":
        import ctypes

        drive = file.anchor
        return bool(drive) and int(ctypes.windll.kernel32.GetDriveTypeW(drive)) == _DRIVE_REMOTE

    try:
        mounts = _MOUNTS.read_text(encoding="utf-8", errors="replace")
    except OSError:  # no such list on this system
        return False
    return find_filesystem_type(file, mounts) in _NETWORK_KINDS


def find_filesystem_type(file: PurePath, mounts: str) -> str:
    """Return the file system type of an absolute path from ``/proc/mounts`` content; empty if not found.

    Octal escapes in mount points are decoded. Of two mounts on one folder, the later wins.
    """
    kind = ""
    deepest = -1
    for line in mounts.splitlines():
        fields = line.split()
        if len(fields) < 3:
            continue
        _device, mount_point, mount_kind, *_options = fields
        folder = PurePath(re.sub(r"\\(?P<octal>[0-7]{3})", lambda match: chr(int(match["octal"], 8)), mount_point))
        if file.is_relative_to(folder) and len(folder.parts) >= deepest:
            kind = mount_kind
            deepest = len(folder.parts)
    return kind
