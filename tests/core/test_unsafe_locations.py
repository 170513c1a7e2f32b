"""Test the detection of synchronised and network folders, where a database file is not safe."""

from __future__ import annotations

import sys
from contextlib import nullcontext
from pathlib import Path, PurePosixPath, PureWindowsPath
from types import SimpleNamespace
from typing import Any

import pytest

from secretariat.core import unsafe_locations
from secretariat.core.unsafe_locations import (
    LocationRisk,
    detect_location_risk,
    find_filesystem_type,
    is_network_path,
    is_synchronised,
)

pytestmark = pytest.mark.quick

MOUNTS = r"""/dev/sda1 / ext4 rw,relatime 0 0
proc /proc proc rw 0 0
//serveur/asso /mnt/asso cifs rw,vers=3.0 0 0
nas:/partage /mnt/Mes\040documents nfs4 rw 0 0
/dev/sdb1 /mnt/asso/local ext4 rw 0 0
/etc/auto.net /net autofs rw 0 0
tmpfs /mnt/asso\040bis tmpfs rw 0 0
"""


@pytest.mark.parametrize(
    "folder",
    [
        r"C:\Users\Léa\OneDrive",
        r"C:\Users\Léa\OneDrive - Amis du marais\Documents",
        r"D:\Dropbox (Perso)",
        r"G:\Mon Drive",
        r"G:\My Drive\asso",
        r"C:\Users\Léa\iCloudDrive",
        r"C:\Users\Léa\MEGA",
        r"C:\kDrive",
        r"C:\Nextcloud chorale",
        r"G:\Drive partagés\Chorale",
        r"G:\Shared drives\Chorale",
        r"G:\.shortcut-targets-by-id\1aB2\Bureau",
    ],
)
def test_synchronised_folders_are_known_by_their_names(folder: str) -> None:
    assert is_synchronised(PureWindowsPath(folder, "amis.secretariat"), {})


@pytest.mark.parametrize(
    "folder",
    [
        r"C:\Users\Léa\Documents",
        r"C:\Asso\Mégaphone",
        r"C:\Asso\Megaphone",
        r"C:\Asso\Dropboxes",
        r"C:\Boxe",
        r"C:\Users\Léa\Documents\Mega loto",
        r"C:\Users\Léa\Documents\Mega-loto",
        r"C:\Users\Léa\Documents\Club - Documents",
    ],
)
def test_folder_with_a_merely_similar_name_is_not_synchronised(folder: str) -> None:
    assert not is_synchronised(PureWindowsPath(folder, "onedrive.secretariat"), {})


def _build_winreg(hives: dict[str, Any]) -> SimpleNamespace:
    """Stand in for Windows' registry module. A dictionary is a key, and a text is a value."""

    def open_key(hive: str, path: str) -> nullcontext[dict[str, Any]]:
        key = hives.get(hive, {})
        for name in path.split("\\"):
            if name not in key:
                raise FileNotFoundError(path)
            key = key[name]
        return nullcontext(key)

    def list_items(key: dict[str, Any], kind: type) -> list[tuple[str, Any]]:
        return [(name, value) for name, value in key.items() if isinstance(value, kind)]

    return SimpleNamespace(
        HKEY_LOCAL_MACHINE="machine",
        HKEY_CURRENT_USER="user",
        OpenKey=open_key,
        QueryInfoKey=lambda key: (len(list_items(key, dict)), len(list_items(key, str)), 0),
        EnumKey=lambda key, index: list_items(key, dict)[index][0],
        EnumValue=lambda key, index: (*list_items(key, str)[index], 1),
        QueryValueEx=lambda key, name: (key[name], 1),
    )


LIBRARY = r"C:\Users\odile\Chorale\Bureau - Documents"
SYNC_ROOTS = {"Removed!S-1-5-21!1": {}, "OneDrive!S-1-5-21!Business1": {"UserSyncRoots": {"S-1-5-21": LIBRARY}}}
EXPLORER = {"CurrentVersion": {"Explorer": {"SyncRootManager": SYNC_ROOTS}}}


@pytest.mark.parametrize(
    "hives",
    [
        {"machine": {"SOFTWARE": {"Microsoft": {"Windows": EXPLORER}}}},
        {"user": {"Software": {"SyncEngines": {"Providers": {"OneDrive": {"4f2a": {"MountPoint": LIBRARY}}}}}}},
    ],
    ids=["sync root", "library of OneDrive"],
)
def test_sharepoint_library_is_synchronised_because_windows_has_registered_it(
    hives: dict[str, Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(sys.modules, "winreg", _build_winreg(hives))
    monkeypatch.setattr(unsafe_locations, "sys", SimpleNamespace(platform="win32"))
    assert is_synchronised(PureWindowsPath(LIBRARY.lower(), "Gestion", "amis.secretariat"), {})
    assert not is_synchronised(PureWindowsPath(r"C:\Users\odile\Chorale\amis.secretariat"), {})


def test_folder_in_a_onedrive_variable_is_synchronised_whatever_its_name() -> None:
    file = PurePosixPath("/home/lea/Nuage/amis.secretariat")
    assert is_synchronised(file, {"OneDriveCommercial": "/home/lea/Nuage"})
    assert not is_synchronised(file, {"OneDrive": "/home/lea/Autre"})


@pytest.mark.parametrize(
    ("path", "is_network"),
    [
        (r"\\serveur\partage\amis.secretariat", True),
        (r"\\?\UNC\serveur\partage\amis.secretariat", True),
        (r"\\?\C:\Asso\amis.secretariat", False),
        ("//serveur/partage/amis.secretariat", True),
    ],
)
def test_unc_paths_are_network_paths(path: str, is_network: bool) -> None:
    assert is_network_path(PureWindowsPath(path)) == is_network


@pytest.mark.skipif(sys.platform == "win32", reason="only Linux has a mount table")
@pytest.mark.parametrize(
    ("path", "kind"),
    [
        ("/home/lea/amis.secretariat", "ext4"),
        ("/mnt/asso/2027/amis.secretariat", "cifs"),
        ("/mnt/asso/local/amis.secretariat", "ext4"),
        ("/mnt/asso bis/amis.secretariat", "tmpfs"),
        ("/mnt/Mes documents/amis.secretariat", "nfs4"),
        ("amis.secretariat", ""),
    ],
)
def test_filesystem_type_is_that_of_the_deepest_mount_point(path: str, kind: str) -> None:
    assert find_filesystem_type(PurePosixPath(path), MOUNTS) == kind


@pytest.mark.skipif(sys.platform == "win32", reason="only Linux has a mount table")
def test_location_risk_is_read_from_the_mount_table_if_there_is_one(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    mounts = tmp_path / "mounts"
    mounts.write_text(MOUNTS)
    monkeypatch.setattr(unsafe_locations, "_MOUNTS", mounts)
    monkeypatch.setattr(unsafe_locations.sys, "platform", "linux")

    assert detect_location_risk(PurePosixPath("/mnt/asso/amis.secretariat"), {}) is LocationRisk.NETWORK
    assert detect_location_risk(PurePosixPath("/mnt/asso/Dropbox/amis.secretariat"), {}) is LocationRisk.SYNCHRONISED
    assert detect_location_risk(PurePosixPath("/home/lea/amis.secretariat"), {}) is None

    mounts.unlink()
    assert detect_location_risk(PurePosixPath("/mnt/asso/amis.secretariat"), {}) is None
