"""Build the form of a grant."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import N_, _
from secretariat.core.money import Currency
from secretariat.features.grants.commands import SaveGrant
from secretariat.features.grants.rows import GrantRow
from secretariat.features.grants.rules import AidType, GrantState
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.name_picker import build_text_picker
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit, MoneyEdit

_YEAR_ERROR = N_("Enter a four-digit year.")


class GrantForm(FormWidget):
    """The form of a grant, or of a new one for the financial year that starts in ``year``.

    ``others`` are the grants whose funders and purposes are suggested.
    """

    def __init__(
        self, context: UiContext, row: GrantRow | None, others: Sequence[GrantRow], year: int, currency: Currency
    ) -> None:
        super().__init__(context, "subsidy", row)
        self._currency = currency
        self._add_application(row, others, year)
        self._add_answer(row)
        self._add_deadlines(row)
        self.add_paragraphs("note", _("Note"), row.note if row else "")

    def _add_application(self, row: GrantRow | None, others: Sequence[GrantRow], year: int) -> None:
        funders = build_text_picker(other.funder for other in others)
        self.add("funder", _("Funder"), funders, value=row.funder if row else "", required=True)
        self.add_text(
            "purpose",
            _("Purpose of the grant"),
            row.purpose if row else "",
            suggestions=(other.purpose for other in others),
            required=True,
        )

        first_year = row.year_from if row else year
        last_year = row.year_to if row and row.year_to != row.year_from else None
        self.add("year_from", _("For the year"), _build_year_edit(), 6, value=first_year, required=True)
        self.add("year_to", _("Until the year"), _build_year_edit(), 6, value=last_year)
        self.add_enum("aid", _("Type of aid"), row.aid if row else AidType.MONEY)
        self.add("asked", _("Amount requested"), MoneyEdit(currency=self._currency), 6, value=row and row.asked)

    def _add_answer(self, row: GrantRow | None) -> None:
        self.add_section(_("Funder’s answer"))

        # A changed amount counts from the answer, and so may alter the result of an earlier year.
        hint = _("If the funder pays less in the end, use “Give up the remainder…”.") if row and row.awaited else ""
        amount = MoneyEdit(currency=self._currency)
        self.add("granted", _("Amount granted"), amount, 6, value=row and row.granted, help=hint)
        self.add_date(
            "decided_on", _("Date of the answer"), row.decided_on if row else None, tense=DateTense.PAST, span=6
        )
        self.add_checkbox("is_refused", "", bool(row and row.is_refused), text=_(GrantState.REFUSED.label))

    def _add_deadlines(self, row: GrantRow | None) -> None:
        self.add_section(_("Deadlines"))
        self.add_date(
            "report_due_on",
            _("Report due on"),
            row.report_due_on if row else None,
            tense=DateTense.COMING,
            span=6,
            help=_("By default, six months after the financial year."),
        )
        self.add_date(
            "reported_on", _("Report sent on"), row.reported_on if row else None, tense=DateTense.PAST, span=6
        )

        tasks = (_("Submit the application"), _("Sign the agreement"), _("Ask for the balance"))
        self.add_text("task", _("Other task"), row.task if row else "", suggestions=tasks, span=6)
        self.add_date("task_due_on", _("Deadline"), row.task_due_on if row else None, tense=DateTense.COMING, span=6)

    def build_command(self) -> SaveGrant:
        return SaveGrant(id=self.record_id, version=self.version, **self.values())


def _build_year_edit() -> CountEdit:
    return CountEdit(_YEAR_ERROR, minimum=1000, max_digits=4)
