"""Ask before this computer joins a shared folder or moves to another, since a copy looks the same.

See docs/design/sharing.md#shared-folders.
"""

from __future__ import annotations

import os
from pathlib import Path

from secretariat.core.i18n import N_, _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.unsafe_locations import detect_location_risk
from secretariat.db.errors import ReadOnlyError

STRAY_COPY_MESSAGE = N_("“{name}” is a copy of your shared association. To work, open “{shared}” in the shared folder.")
ONLY_A_COPY_MESSAGE = N_(
    "This association is shared through a folder. This file is only a copy of it: the others will not see what you "
    "enter here. To work with them, open the file in the shared folder, without downloading it."
)
_DOWNLOAD_FOLDERS = frozenset(("downloads", "téléchargements"))


class FolderDeclinedError(ReadOnlyError):
    """Raised when the user only wants to look at the file of a shared folder that this computer does not use."""


class NotJoinedError(FolderDeclinedError):
    """Raised when joining that folder is all that is needed to work."""


def confirm_joining(file: Path, *, has_worked_alone: bool) -> None:
    """Ask whether to join the folder of a shared copy, and raise ``FolderDeclinedError`` if the user only looks."""
    is_downloaded = _is_downloaded(file)
    is_common = detect_location_risk(file) is not None
    if is_downloaded:
        advice = _(
            "This folder seems to have been downloaded, so it is only a copy: the others will not see what you enter"
            " here. To work with them, open the file in the shared folder, without downloading it."
        )
    elif is_common:
        advice = _("Join if the others use this same folder. In a copy of it, they would not see what you enter.")
    else:
        advice = _(
            "This folder does not seem to be synchronised. Join only if the others use this same folder, on a stick"
            " for example. In a copy of it, they would not see what you enter."
        )

    paragraphs = [_("“{name}” is in this folder:\n{folder}", name=file.name, folder=file.parent), advice]
    if has_worked_alone:
        paragraphs.append(_("If you have worked separately, you will get the list of your actions to enter again."))
    question = ActionQuestion(
        title=_("Join this shared association?"),
        text="\n\n".join(paragraphs),
        proposed=_("Join anyway") if is_downloaded else _("Join the sharing"),
        alternative=_("Only look"),
        highlights_alternative=is_downloaded,
        has_default=is_downloaded or is_common,
        unattended_answer=True,
    )
    if not chooses_alternative(question):
        return
    if is_downloaded:
        raise FolderDeclinedError(ONLY_A_COPY_MESSAGE)
    raise NotJoinedError(N_("You can only read: this computer has not joined the shared association."))


def confirm_moving(file: Path, known_file: Path, *, is_known_reachable: bool) -> None:
    """Ask whether to share through the folder of ``file`` instead, and raise ``FolderDeclinedError`` if not."""
    if is_known_reachable:
        situation = _("This computer shares the association through this folder:\n{folder}", folder=known_file.parent)
    else:
        situation = _(
            "The shared folder that this computer used last was not found:\n{folder}", folder=known_file.parent
        )

    paragraphs = (
        situation,
        _("The file that you are opening is in another one, which may be a copy:\n{folder}", folder=file.parent),
        _("Change folders only if the others use this one too. Otherwise they will not see what you enter."),
    )
    question = ActionQuestion(
        title=_("Change the shared folder?"),
        text="\n\n".join(paragraphs),
        proposed=_("Only look"),
        alternative=_("Use this folder from now on"),
        has_default=is_known_reachable,
        unattended_answer=False,
    )
    if not chooses_alternative(question):
        raise FolderDeclinedError(STRAY_COPY_MESSAGE, name=file.name, shared=known_file.name)


def _is_downloaded(file: Path) -> bool:
    # Windows gives this stream to a download, and to each file that it extracts from one.
    has_internet_mark = os.path.exists(f"{file}:Zone.Identifier")
    return has_internet_mark or any(folder.name.casefold() in _DOWNLOAD_FOLDERS for folder in file.parents)
