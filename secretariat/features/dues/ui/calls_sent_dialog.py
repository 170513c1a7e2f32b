"""Ask when the calls for dues were sent without the program."""

from __future__ import annotations

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, pgettext
from secretariat.features.dues.commands import MarkCallsSent
from secretariat.features.dues.rows.campaigns import CampaignRow
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import fill_layout
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_frame import FormFrame
from secretariat.ui.widgets.validated_form_grid import FormWidget


class CallsSentDialog(ModalDialog, FormFrame):
    """The dialog that marks a campaign's calls as sent on a date, today by default."""

    help_page = "demander-cotisations"

    def __init__(self, parent: QWidget, context: UiContext, campaign: CampaignRow) -> None:
        super().__init__(parent, _("When did you send the dues requests?"), campaign.label, size=QSize(520, 240))
        self._context = context

        self.attach_form(
            FormWidget(), lambda values: MarkCallsSent(id=campaign.id, version=campaign.version, **values), self._save
        )
        self.day = DateEdit(DateTense.PAST, context.today(), today=context.today)
        self.form.add(
            "sent_on", pgettext("date field", "Sent on"), self.day, 6, missing=_("Enter the date of sending.")
        )

        fill_layout(self.body, self.form, self.problems, None)
        self.add_form_buttons(_("Save"), on=self.submit, is_default=True)
        self.form.focus("sent_on")

    def _save(self, command: MarkCallsSent) -> None:
        self.execute_command(
            self._context, command, self._context.opened.dues.mark_calls_sent, lambda _none: self.accept()
        )
