"""Ask for the date of a change to what places owe."""

from collections.abc import Callable
from datetime import date

from PySide6.QtCore import QSize

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.features.events.rows.events import EventRow
from secretariat.features.events.rules.events import EventStatus
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget


def is_typed_late(event: EventRow, today: date) -> bool:
    """Return whether an event is past, so that today is unlikely to be the date of a cancellation."""
    return event.status is EventStatus.HELD and event.ends_on < today


def open_change_date_form(
    page: Page, *, verb: str, subject: str, proposed_on: date, save: Callable[[date], object], draft_name: str
) -> None:
    """Open the form that dates a withdrawal, a cancellation or the decision to keep a payment."""
    form = FormWidget()
    field = DateEdit(DateTense.PAST, today=page.context.today)
    hint = _("The accounts change from this date.")
    form.add("changed_on", _("Date"), field, value=proposed_on, required=True, help=hint)

    FormDialog(
        page,
        form,
        title=verb,
        subtitle=subject,
        verb=verb,
        make=lambda values: values["changed_on"],
        send=save,
        size=QSize(520, 280),
        draft_name=draft_name,
    ).begin()
