"""Keep the libraries of the installed program away from the programs that it opens.

See "Launching External Programs" in PyInstaller's "Common Issues and Pitfalls".
"""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path


@contextmanager
def hide_bundled_libraries() -> Iterator[None]:
    """Undo PyInstaller's search paths within this context, because a program started in it inherits them.

    That program would load our libraries instead of its own, and hold files that an update must replace.
    """
    bundle = getattr(sys, "_MEIPASS", None)
    with ExitStack() as stack:
        if bundle is not None:
            changes = _list_environment_changes(Path(bundle))
            stack.callback(_update_environment, {name: os.environ[name] for name in changes})
            _update_environment(changes)

            if sys.platform == "win32":
                import ctypes

                # Other threads may load a library meanwhile. A folder added in this way is not inherited.
                stack.enter_context(os.add_dll_directory(bundle))
                set_dll_directory = ctypes.windll.kernel32.SetDllDirectoryW
                stack.callback(set_dll_directory, bundle)
                set_dll_directory(None)
        yield


def _list_environment_changes(bundle: Path) -> dict[str, str | None]:
    """Return each variable that leads into the bundle, without those paths; None if nothing else is left."""
    changes: dict[str, str | None] = {}
    for name, value in os.environ.items():
        entries = value.split(os.pathsep)
        other_entries = [entry for entry in entries if not Path(entry).is_relative_to(bundle)]
        if name.startswith("_PYI_"):  # another program made with PyInstaller would read them
            changes[name] = None
        elif other_entries != entries:
            changes[name] = os.pathsep.join(other_entries) or None
    return changes


def _update_environment(values: Mapping[str, str | None]) -> None:
    for name, value in values.items():
        if value is None:
            del os.environ[name]
        else:
            os.environ[name] = value
