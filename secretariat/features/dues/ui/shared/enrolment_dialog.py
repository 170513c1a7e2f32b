"""Open the form that enrols members for a season, or changes their rate, activities and discount in it."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.roles import Permission
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.rows.enrolment_form import EnrolmentDraft
from secretariat.features.dues.text.payment_phrases import PAYMENT_METHOD_LABELS
from secretariat.features.dues.ui.shared.enrolment_fields import EnrolmentFields
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.members.rules.members import get_category_title
from secretariat.ui.actions import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.validated_form_grid import COLUMNS, FormWidget

_REFUND_METHODS = (PaymentMethod.TRANSFER, PaymentMethod.CHEQUE, PaymentMethod.CARD, PaymentMethod.CASH)


@needs(Permission.COMMON)
def open_enrolment_dialog(
    page: Page, party_ids: Sequence[int], year: int, then: Callable[[], object] | None = None
) -> None:
    """Open the form of some members on the season that starts in ``year``. ``then`` is called once it is saved."""
    dues = page.context.opened.dues
    act(
        page.context,
        lambda _progress: dues.enrolment_draft(party_ids, year),
        on_done=lambda draft: EnrolmentDialog(page, draft, then).begin(),
        owner=page,
    )


class EnrolmentDialog(FormDialog):
    """Show the fields of an enrolment, with the date of the change and the refund of any excess."""

    help_page = "modifier-inscription"

    def __init__(self, page: Page, draft: EnrolmentDraft, then: Callable[[], object] | None = None) -> None:
        if len(draft.party_ids) == 1:
            title = _("Enrolment of {name}", name=draft.name)
        else:
            title = _("Enrolment of {count} members", count=len(draft.party_ids))

        form = FormWidget(page.context)
        fields = EnrolmentFields(form, draft)
        _add_fields(form, fields, get_category_title(page.context.member_kind))
        super().__init__(
            page,
            form,
            title=title,
            verb=_("Save"),
            make=self._build_command,
            send=page.context.opened.dues.save_enrolment,
            then=then,
            size=QSize(720, 620),
            draft_name=f"enrolment:{draft.year}:{hash(draft.party_ids)}",
        )

        self.fields = fields
        self._enrolment = draft
        self._may_enrol = not page.context.find_refusal(Permission.MONEY)
        self._is_choice_only = False
        self.refund = form.get_control("is_refunded", QCheckBox)
        self.save_choice = self.add_button(_("Save without enrolling"), on=self._submit_choice)
        self.body.insertWidget(self.body.indexOf(self.problems), fields.total)
        fields.updated.connect(self._show_what_applies)
        self.refund.toggled.connect(self._show_what_applies)

        self._refunded_on = form.get_control("refunded_on", DateEdit)
        self._refunded_on.setPlaceholderText(format_short_date(draft.today))
        self._refunded_on.textChanged.connect(self._show_what_applies)

    def begin(self, values: dict[str, Any] | None = None) -> None:
        super().begin(values)
        self.fields.start(self._context, self._build_quoted_command)
        self.form.focus("category_id")

    def show_error(self, error: UserError) -> None:
        super().show_error(error)
        self.fields.reload_total()

    def _show_what_applies(self) -> None:
        offer = self.fields.offer
        enrols = offer.can_enrol and self._may_enrol
        self.record.setText(_("Enrol") if enrols else _("Save"))
        self.save_choice.setVisible(enrols)

        default_on = self._get_default_change_date()
        placeholder = format_short_date(default_on) if default_on else ""
        self.form.get_control("changed_on", DateEdit).setPlaceholderText(placeholder)
        self.form.fields["changed_on"].mark_required(default_on is None)
        self.form.fields["changed_on"].setVisible(enrols or bool(offer.enrolled_ids))

        excess = self.fields.quote.excess if self.fields.quote else ZERO
        self.refund.setText(_("Refund {amount}", amount=format_money(excess, self._enrolment.currency)))
        self.form.fields["is_refunded"].setVisible(excess > 0)
        self.form.fields["refund_method"].setVisible(self._is_refunded)
        self.form.fields["refunded_on"].setVisible(self._is_refunded)

    @property
    def _is_refunded(self) -> bool:
        return self.refund.isChecked() and not self.form.fields["is_refunded"].isHidden()

    def _get_default_change_date(self) -> date | None:
        """Return the date that the change takes if its field stays empty; None if the user must type one."""
        if self._is_refunded and (refunded_on := self._refunded_on.value()):
            return refunded_on
        return None if self.fields.offer.is_over else self._enrolment.today

    def _submit_choice(self) -> None:
        self._is_choice_only = True
        self.submit()
        self._is_choice_only = False

    def _build_quoted_command(self, year: int) -> SaveEnrolment:
        is_chosen = year == self.fields.season.value()
        return SaveEnrolment(
            party_ids=self._enrolment.party_ids,
            year=year,
            edit=self.fields.read_edit(year),
            is_choice_only=self._is_choice_only or not self._may_enrol,
            amount=self.fields.amount.value() if is_chosen else None,
            over=self._enrolment.seasons[year].choices,
        )

    def _build_command(self, values: dict[str, Any]) -> SaveEnrolment:
        command = replace(self._build_quoted_command(values["season_year"]), changed_on=values["changed_on"])
        if self._is_refunded:
            command = replace(command, refund_method=values["refund_method"], refunded_on=values["refunded_on"])
        if self.fields.quote is not None and command.amount is None:
            command = replace(command, seen_amount=self.fields.quote.after)
        return command


def _add_fields(form: FormWidget, fields: EnrolmentFields, rate_title: str) -> None:
    fields.add_season()
    fields.add_rate(rate_title, 6)
    form.add_date("changed_on", _("Date of the change"), tense=DateTense.PAST, span=6)
    fields.add_activities()
    fields.add_discount()

    # It stays hidden for several members, and must not leave a gap before the refund.
    fields.add_amount(3 if len(fields.offer.choices) == 1 else COLUMNS)
    hint = _("Without a refund, it is kept as credit.")
    form.add_checkbox("is_refunded", _("Excess received"), text="", span=6, help=hint)
    methods = [(method, _(PAYMENT_METHOD_LABELS[method])) for method in _REFUND_METHODS]
    form.add_choice("refund_method", _("Refunded by"), PaymentMethod.TRANSFER, methods, span=3)
    form.add_date("refunded_on", _("Refunded on"), tense=DateTense.PAST, span=6)
