"""Ask for the association's address and its signatory when a convocation needs them."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit

from secretariat.core.i18n import _, pgettext
from secretariat.features.meetings.commands import CompleteSender
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules import NO_ADDRESS, NO_SIGNATORY
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.validated_form_grid import FormWidget


def ask_missing_sender(page: Page, meeting: MeetingDetail, then: Callable[[], object]) -> None:
    """Ask for the address or signatory that a meeting's convocation lacks, then call ``then``; at once if none."""
    gaps = {message for message, _values in meeting.gaps}
    if gaps.isdisjoint((NO_ADDRESS, NO_SIGNATORY)):
        then()
        return
    form = FormWidget()
    if NO_ADDRESS in gaps:
        form.add("street", _("Address of the association"), QLineEdit())
        form.add("postcode", _("Postcode"), QLineEdit(), 4)
        form.add("city", _("Town"), QLineEdit(), 8, required=True)
    if NO_SIGNATORY in gaps:
        form.add("signatory", _("Signed by (first name and surname)"), QLineEdit(), 8, required=True)
        form.add("title", pgettext("mandate", "Function"), QLineEdit(), 4, required=True)
    FormDialog(
        page,
        form,
        title=_("Complete the convocation"),
        subtitle=_("These details are printed on the convocation. You will not be asked again."),
        verb=_("Continue"),
        make=lambda values: CompleteSender(**values),
        send=page.context.opened.meetings.complete_sender,
        then=then,
        size=QSize(600, 420),
        draft_name="convocation:sender",
    ).begin(dict.fromkeys(form.fields, ""))
