"""A file that is damaged, or that another program changed: said when it is opened, and repaired when asked."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject

from secretariat.base import formats
from secretariat.base.errors import SecretariatError
from secretariat.base.i18n import _, ngettext
from secretariat.base.progress import Progress
from secretariat.ui.act import act
from secretariat.ui.widgets.basics import button
from secretariat.ui.widgets.notices import ResultStrip

if TYPE_CHECKING:
    from secretariat.store.repair import Repaired


def offer_repair(window: Any, file: Path) -> None:
    """Ask whether a damaged file shall be repaired, do it and open it; the damaged one stays beside it."""
    text = _(
        "All that can still be read is taken over; the rest comes from the last good backup. The damaged file is kept"
        " beside the repaired one."
    )
    title = _("“{name}” is damaged. Repair it?", name=file.name)
    if not window.context.ask(window, title, text, verb=_("Repair"), safe=_("Change nothing"), is_final=False):
        return
    app = window.context.app
    is_open = app is not None and app.store.file == file
    if is_open:
        window.leave_association()

    def work(_progress: Progress) -> Repaired | SecretariatError:
        from secretariat.store.repair import repair_file

        if is_open:
            app.let_go()
        try:
            return repair_file(file, now=window.context.local(datetime.now(UTC)))
        except SecretariatError as error:
            return error

    def done(repaired: Repaired | SecretariatError) -> None:
        if isinstance(repaired, SecretariatError):
            said, is_certain = str(repaired), False
        else:
            said, is_certain = repaired_text(repaired), not (repaired.lost or repaired.unsure)

        def say() -> None:
            window.context.notify(said, kind="done" if is_certain else "warning")

        if is_open or not isinstance(repaired, SecretariatError):
            window.open_target(str(file)).ended.connect(say)
        else:
            say()

    act(window.context, work, on_done=done, title=_("Repairing"), owner=window)


def repaired_text(repaired: Repaired) -> str:
    """How much was saved, where the rest comes from, what may be missing, and what nobody can vouch for."""
    from secretariat.application.losses import losses_text

    said = [
        ngettext(
            "Repaired: {count} line read",
            "Repaired: {count} lines read",
            repaired.read,
            shown=formats.number(repaired.read),
        )
    ]
    if repaired.copied_at is not None:
        day = formats.long_date(repaired.copied_at.date())
        said.append(_("{count} taken from the backup of {day}", count=formats.number(repaired.copied), day=day))
    text = f"{', '.join(said)}. {losses_text(repaired)}".strip()
    if not repaired.unsure:
        return text
    unsure = _(
        "No backup confirms {count} of them: a letter or a figure may have changed there, check what matters most.",
        count=formats.number(repaired.unsure),
    )
    return f"{text} {unsure}"


class AlteredFile(QObject):
    """The strip above the pages of a file that opens, but is not as it was left; it goes with the association."""

    def __init__(self, window: Any) -> None:
        self.strip = ResultStrip(
            "warn",
            _("This file is not as Secrétariat left it: its disk damages it, or another program changed it."),
            _("No backup is made of it until it is repaired; the earlier ones stay."),
        )
        super().__init__(self.strip)
        self._window = window
        self._file = Path(window.context.app.store.target)
        self.repair_button = button(_("Repair…"), "secondary", compact=True, on=self.repair)
        self.strip.add_action(self.repair_button)
        window.show_banner(self.strip)

    def repair(self) -> None:
        """Ask, then repair the file and open it again."""
        offer_repair(self._window, self._file)

    def take_away(self) -> None:
        """The association is closed, or another one open."""
        self.strip.hide()
        self.strip.deleteLater()
