"""Edit an agenda item before its meeting."""

from __future__ import annotations

from secretariat.core.i18n import _
from secretariat.features.meetings.rows import AgendaRow, MeetingDetail
from secretariat.features.meetings.ui.agenda_item_fields import AgendaItemFields
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.name_picker import PersonNameEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget


class AgendaItemEditor(FormPanel):
    """Edit an agenda item beside its meeting and emit a ``SaveAgendaItem``."""

    def __init__(self, context: UiContext) -> None:
        form = FormWidget()
        self._context = context
        self.presenter = PersonNameEdit()
        self.item_fields = AgendaItemFields(context, form, self.presenter)
        super().__init__(
            form, self.item_fields.build_command, title=_("Agenda item"), verb=_("Save"), drafts=context.drafts
        )

    def open_item(self, detail: MeetingDetail, item: AgendaRow | None) -> None:
        """Fill the form with an agenda item, or start a new one if ``item`` is None."""
        self.begin(
            self.item_fields.prepare(detail, item),
            title=_("Edit the agenda item") if item else _("New item"),
            draft_name=f"item:{item.id}" if item else f"item:new:{detail.id}",
        )
        self.form.focus("title")  # The first empty field is optional, and far below.
        committees = self._context.opened.committees
        act(
            self._context,
            lambda _progress: {person.name for person in committees.person_choices()},
            on_done=self.presenter.set_names,
            owner=self,
        )
