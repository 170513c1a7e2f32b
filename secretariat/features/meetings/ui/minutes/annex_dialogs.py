"""Add, rename or remove an annex of the minutes."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from pathlib import Path

from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.db.attachments import read_attachment_file
from secretariat.features.meetings.minutes.commands import (
    AddAnnex,
)
from secretariat.features.meetings.minutes.rules.meeting_facts import AnnexFact
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.minutes_location import MinutesLocation
from secretariat.ui.actions import act
from secretariat.ui.widgets.combo_field import ComboField


def open_annex_dialog(location: MinutesLocation) -> FactDialog | None:
    """Open a dialog to annex one of the meeting's documents, or another file, to the minutes.

    If no document is left to annex, ask for a file directly and return None.
    """
    app = location.context.opened
    annexed_digests = {annex.digest for annex in location.page.facts.annexes}
    documents = {
        document.id: document
        for document in location.page.live_meeting.meeting.documents
        if document.digest and document.digest not in annexed_digests
    }
    if not documents:
        _annex_file(location)
        return None

    dialog = location.build_dialog(_("Annex"), height=260)
    dialog.form.add(
        "document", _("Document"), ComboField([(document.id, document.title) for document in documents.values()])
    )

    def choose_other_file() -> None:
        dialog.reject()
        _annex_file(location)

    def add(document_id: int) -> None:
        document = documents[document_id]
        app.minutes.add_annex(
            AddAnnex(
                meeting_id=location.meeting_id,
                title=document.title,
                file_name=document.file_name,
                spot=location.spot,
                content=app.meetings.document_content(document.digest or ""),
            )
        )

    dialog.footer.insertWidget(
        0, dialog.add_button(_("Choose another file…"), "quiet", icon="folder", on=choose_other_file)
    )
    return dialog.open_with(location.build_draft_name("annex"), {}, lambda values: values["document"], add)


def _annex_file(location: MinutesLocation) -> None:
    path: Path | None = location.context.ask_open(location.parent, _("Attach a file"), [(_("All files"), "*")])
    if path is None:
        return

    def work(progress: Progress) -> int:
        content = read_attachment_file(path, progress)
        title = path.stem.replace("_", " ").strip() or path.name
        return location.context.opened.minutes.add_annex(
            AddAnnex(
                meeting_id=location.meeting_id, title=title, file_name=path.name, content=content, spot=location.spot
            )
        )

    act(location.context, work, owner=location.parent)


def open_annex_title_dialog(location: MinutesLocation, annex: AnnexFact) -> FactDialog:
    """Open a dialog to rename or remove an annex."""
    minutes = location.context.opened.minutes
    dialog = location.build_dialog(_("Annex"), annex.file_name, 270)
    dialog.form.add_text("title", _("Title"), required=True)
    dialog.add_secondary_action(_("Remove the annex"), partial(minutes.remove_annex, annex.id))
    rename: Callable[[str], None] = partial(minutes.rename_annex, annex.id)
    return dialog.open_with(
        location.build_draft_name("annex", annex.id), {"title": annex.title}, lambda values: values["title"], rename
    )
