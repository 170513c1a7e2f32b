"""Open the one form that enrols or renews members for a season, or changes their enrolment and its due."""

from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from datetime import date
from enum import IntEnum
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list, format_money, format_short_date, join_texts
from secretariat.core.money import get_currency
from secretariat.core.roles import Permission
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.rows.enrolment_form import EnrolmentDraft, EnrolmentQuote
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.text.payment_phrases import PAYMENT_METHOD_LABELS, format_refunds
from secretariat.features.dues.ui.shared.enrolment_fields import EnrolmentFields
from secretariat.features.dues.ui.shared.enrolment_rows import EnrolmentRows
from secretariat.features.dues.ui.shared.lowerings_field import LoweringsField
from secretariat.features.dues.ui.shared.radio_field import RadioField
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.members.rules.members import get_category_title
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.features.members.ui.shared.field_widgets import build_size_edit
from secretariat.ui.actions import act
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, label, row, wrap_layout
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.validated_form_grid import COLUMNS, FormWidget

_REFUND_METHODS = (PaymentMethod.TRANSFER, PaymentMethod.CHEQUE, PaymentMethod.CARD, PaymentMethod.CASH)


class ChangeCause(IntEnum):
    """Tell why an enrolment changes, which decides the date from which it does (docs/design/money.md#corrections)."""

    MISTAKE = 1
    NEW_FACT = 2


@needs(Permission.COMMON)
def open_enrolment_dialog(
    page: Page,
    party_ids: Sequence[int],
    year: int,
    then: Callable[[], object] | None = None,
    *,
    is_year_chosen: bool = False,
    added_ids: Collection[int] = (),
) -> None:
    """Open the form of some members on the season that starts in ``year``. ``then`` is called once it is saved.

    The activities ``added_ids`` are ticked at first.
    """
    dues = page.context.opened.dues

    def show(draft: EnrolmentDraft) -> None:
        dialog = EnrolmentDialog(page, draft, then)
        activities = dialog.members.rows[0].unfold().activities
        activities.tick(added_ids)  # before the form begins, so that closing it leaves no draft
        dialog.begin()
        activities.tick(added_ids)  # an earlier draft may have unticked them

    act(
        page.context,
        lambda _progress: dues.enrolment_draft(party_ids, year, is_year_chosen=is_year_chosen),
        on_done=show,
        owner=page,
    )


@needs(Permission.COMMON)
def open_stopping_dialog(page: Page, activity_id: int, year: int) -> None:
    """Open the form of all who take a class in the season that starts in ``year``, with that class unticked."""
    dues = page.context.opened.dues
    act(
        page.context,
        lambda _progress: dues.enrolment_draft(dues.list_takers(activity_id, year), year, is_year_chosen=True),
        on_done=lambda draft: EnrolmentDialog(page, draft, stopped_id=activity_id).begin(),
        owner=page,
    )


@needs(Permission.MONEY)
def open_renewal_dialog(
    page: Page, party_ids: Sequence[int], year: int | None, then: Callable[[], object], over: ModalDialog | None = None
) -> None:
    """Open the form with a row for each member and relative to renew; the arguments are those of ``renewal_draft``."""
    dues = page.context.opened.dues
    act(
        page.context,
        lambda _progress: dues.renewal_draft(party_ids, year),
        on_done=lambda draft: EnrolmentDialog(page, draft, then, over).begin(),
        owner=over or page,
    )


class EnrolmentDialog(FormDialog):
    """Show the members' rates and activities with their total, and the fields that the action at hand needs."""

    help_page = "modifier-inscription"

    def __init__(
        self,
        page: Page,
        draft: EnrolmentDraft,
        then: Callable[[], object] | None = None,
        over: ModalDialog | None = None,
        *,
        stopped_id: int | None = None,
    ) -> None:
        form = FormWidget(page.context)
        self._enrolment = draft
        self._closed_id = stopped_id
        self._may_set_dues = not page.context.find_refusal(Permission.MONEY)
        self._shows_more = False
        self.fields = EnrolmentFields(form, draft)
        self._has_invoices = "invoices" in page.context.features
        self._add_fields(form, get_category_title(page.context.member_kind))
        if stopped_id is not None:
            self.members.rows[0].unfold().show_edit(EnrolmentEdit(removed_ids=frozenset({stopped_id})))
            form.fields["season_year"].hide()
            form.fields["members"].hide()

        members = (stopped_id or 0, *draft.names, *sorted(draft.renewed_ids or ()))
        super().__init__(
            page,
            form,
            title=_format_title(draft, stopped_id),
            verb=_("Save"),
            make=self._build_command,
            send=page.context.opened.dues.save_enrolment,
            then=then,
            size=QSize(800, 520 if self._stops_class else 660),
            draft_name=f"enrolment:{draft.year}:{hash(members)}",
            over=over,
        )
        if draft.is_renewal:
            self.help_page = "reinscrire"
        elif stopped_id is not None:
            self.help_page = "arreter-cours"

        self.body.insertWidget(self.body.indexOf(self.problems), self.fields.total)
        self.fields.offer_changed.connect(self.members.show_offer)
        self.fields.offer_changed.connect(self._fill_headcount)
        self.fields.quoted.connect(self._show_what_applies)
        form.changed.connect(self._propose_cause)
        form.changed.connect(self._show_what_applies)

    def _add_fields(self, form: FormWidget, rate_title: str) -> None:
        is_renewal = self._enrolment.is_renewal
        self.fields.add_season(8 if is_renewal else COLUMNS)
        if is_renewal:  # above the list, which may be long
            form.add_date("changed_on", _("Date of enrolment"), tense=DateTense.PAST, span=4)
        self.members = EnrolmentRows(self._enrolment, rate_title)
        form.add("members", _("Members") if is_renewal else rate_title, self.members)
        self.stopped = label("", "small", wrap=True)
        form.add_widget(self.stopped)

        self.sizes = {measure: build_size_edit(measure) for measure in SizeMeasure}
        for measure, edit in self.sizes.items():
            size_help = measure.pick(
                _("Correct it only if it was wrong on that date. Later hirings count for next year."),
                _("Correct it only if it was wrong on that date."),
            )
            form.add(measure.value, _(measure.label), edit, help=size_help)
        self._fill_headcount()

        self.fields.add_amount(4, help=_("Tax included, if any.") if self._has_invoices else "")
        reason_help = _("Printed on the invoice, if you issue one.")
        form.add_text("reason", pgettext("dues", "Reason"), span=8, help=reason_help)
        self.give_up = button("", "link", compact=True, on=self._give_up_rest)
        self.more = button(_("More options"), "link", compact=True, on=self._show_more)
        form.add_widget(wrap_layout(row(self.give_up, self.more, None)))

        self.cause = RadioField({ChangeCause.MISTAKE: _("Entry mistake"), ChangeCause.NEW_FACT: _("Change on…")})
        cause_span = COLUMNS if self._stops_class else 6  # hidden, it would leave a gap before the date
        form.add("cause", _("Kind of change"), self.cause, cause_span, value=ChangeCause.NEW_FACT)
        if not is_renewal:
            form.add_date("changed_on", _("Date of the change"), tense=DateTense.PAST, span=6)
        self.lowerings = LoweringsField(get_currency(self._enrolment.currency))
        form.add("lowerings", _("By how much is the due lowered?"), self.lowerings)
        later = _("Do not enrol yet: only prepare the renewal")
        form.add_checkbox("is_choice_only", _("Enrolment"), text=later)

        form.add_checkbox("is_refunded", _("Excess received"), text="", span=6)
        self.refund = form.get_control("is_refunded", QCheckBox)
        methods = [(method, _(PAYMENT_METHOD_LABELS[method])) for method in _REFUND_METHODS]
        form.add_choice("refund_method", _("Refunded by"), PaymentMethod.TRANSFER, methods, span=3)
        form.add_date("refunded_on", _("Refunded on"), tense=DateTense.PAST, span=3)
        form.get_control("refunded_on", DateEdit).setPlaceholderText(format_short_date(self._enrolment.today))

    def begin(self, values: dict[str, Any] | None = None) -> None:
        super().begin(values)
        self._shows_more = any(self.form.value(key) for key in ("changed_on", "is_choice_only"))  # from a draft
        self._show_what_applies()
        self.fields.start(self._context, self._build_quoted_command)
        if self._enrolment.is_renewal:
            self.record.setFocus()
        else:
            self.form.focus("changed_on" if self._stops_class else "members")

    def show_error(self, error: UserError) -> None:
        super().show_error(error)
        self.fields.reload_total()

    # What the form is doing

    @property
    def _stops_class(self) -> bool:
        return self._closed_id is not None

    @property
    def _is_change(self) -> bool:
        return bool(self.fields.offer.enrolled_ids) and not self._enrolment.is_renewal

    @property
    def _can_enrol(self) -> bool:
        return self._enrolment.is_renewal or (self.fields.offer.can_enrol and self._may_set_dues)

    @property
    def _enrols(self) -> bool:
        return self._can_enrol and not self.form.value("is_choice_only")

    @property
    def _is_mistake(self) -> bool:
        return self._is_change and self.cause.value() == ChangeCause.MISTAKE

    @property
    def _is_refunded(self) -> bool:
        return self.refund.isChecked() and not self.form.fields["is_refunded"].isHidden()

    # Showing

    def _show_what_applies(self) -> None:
        count = len(self.members.value())
        if not self._enrols:
            self.record.setText(_("Save"))
        elif self._enrolment.is_renewal:
            self.record.setText(ngettext("Renew {count} member", "Renew {count} members", count))
        else:
            self.record.setText(_("Enrol"))

        quote = self.fields.quote or EnrolmentQuote()
        self.members.show_amounts(self.fields.quote if self._enrols else None)
        self.more.setVisible(self._can_enrol and not self._shows_more)
        self.form.fields["is_choice_only"].setVisible(self._can_enrol and self._shows_more)
        self._show_stops()
        self._show_headcount()
        self._show_amount(quote, is_for_one=count == 1)
        if self.fields.quote is not None or not self.lowerings.boxes:  # the refund's date may be what is refused
            self._show_refund(quote)
        self._show_date()

    def _show_stops(self) -> None:
        """Name the classes that were stopped before, and ask about those that are stopped now."""
        names = self._enrolment.activity_names
        stops = [
            _("“{name}” was stopped on {date}.", name=names[activity_id], date=format_short_date(day))
            for activity_id, day in self.fields.offer.stopped_on.items()
        ]
        self.stopped.setText(" ".join(stops))
        self.stopped.setVisible(bool(stops) and not self._stops_class)

        # A refused sum leaves no quote, and its question must stay.
        asked_ids = set(self.lowerings.boxes)
        if self.fields.quote is not None:
            self.lowerings.show_questions(self.fields.quote.lowerings)
        only_adds = all(box.is_optional for box in self.lowerings.boxes.values())
        title = _("The lessons have already begun") if only_adds else _("By how much is the due lowered?")
        if self._closed_id is not None:
            class_name = self._enrolment.activity_names[self._closed_id]
            title = _("By how much is the due lowered for the pupils of “{name}”?", name=class_name)
        self.form.fields["lowerings"].title.setText(title)
        self.form.fields["lowerings"].setVisible(bool(self.lowerings.boxes) and not self._is_mistake)
        if self.lowerings.boxes.keys() - asked_ids:
            scroll_into_view(self.lowerings)

    def _fill_headcount(self) -> None:
        headcount = self.fields.offer.headcount
        if headcount is not None:
            self.sizes[self.fields.offer.measure].set_value(headcount.count)

    def _propose_cause(self, key: str) -> None:
        """Propose a mistake when the headcount is edited, since a later change of it would count for next year."""
        if key in self.sizes and self._read_corrected_headcount() is not None:
            self.cause.set_value(ChangeCause.MISTAKE)

    def _show_headcount(self) -> None:
        """Show the headcount of the call, if the member's rate has brackets."""
        offer = self.fields.offer
        is_shown = offer.depends_on_headcount(self.members.value()) and not self._stops_class
        for measure in SizeMeasure:
            self.form.fields[measure].setVisible(is_shown and measure is offer.measure)
        if offer.headcount is not None:
            title = offer.measure.pick(N_("Headcount on {date}"), N_("Turnover on {date}"))
            self.form.fields[offer.measure].title.setText(_(title, date=format_short_date(offer.headcount.counted_on)))

    def _show_amount(self, quote: EnrolmentQuote, *, is_for_one: bool) -> None:
        is_typed = bool(self.fields.amount.text())
        is_offered = is_for_one and self._may_set_dues and (self._is_change or (self._enrols and self._shows_more))
        is_offered = is_offered and not self.lowerings.sets_amount and not self._stops_class
        self.form.fields["amount"].setVisible(is_offered or (is_typed and is_for_one))
        self.form.fields["reason"].setVisible(is_typed and is_for_one)

        rest = quote.after - quote.received
        self.give_up.setText(_("Give up the remaining {amount}", amount=format_money(rest, self._enrolment.currency)))
        self.give_up.setVisible(is_offered and self._is_change and rest > 0 and not is_typed)

    def _show_refund(self, quote: EnrolmentQuote) -> None:
        self.refund.setText(_("Refund {amount}", amount=format_money(quote.excess, self._enrolment.currency)))
        self.form.fields["is_refunded"].set_help(_explain_refund(quote, self._enrolment.currency))
        if quote.excess > 0 and self.lowerings.boxes and self.form.fields["is_refunded"].isHidden():
            scroll_into_view(self.form.fields["is_refunded"])
        self.form.fields["is_refunded"].setVisible(quote.excess > 0)
        self.form.fields["refund_method"].setVisible(self._is_refunded)
        self.form.fields["refunded_on"].setVisible(self._is_refunded)

    def _show_date(self) -> None:
        self.form.fields["cause"].setVisible(self._is_change and not self._stops_class)
        field = self.form.fields["changed_on"]
        if self._is_change:
            field.title.setText(_("Date of the change"))
            field.setVisible(not self._is_mistake)
        else:
            field.title.setText(_("Date of enrolment"))
            field.setVisible(self._enrols and (self._shows_more or self.fields.offer.is_over))

        default_on = self._get_default_date()
        placeholder = format_short_date(default_on) if default_on else ""
        self.form.get_control("changed_on", DateEdit).setPlaceholderText(placeholder)
        field.mark_required(default_on is None)

    def _get_default_date(self) -> date | None:
        """Return the date that the action takes if its field stays empty; None if the user must type one."""
        offer = self.fields.offer
        refunded_on: date | None = self.form.value("refunded_on")
        if self._is_refunded and refunded_on:
            return refunded_on
        if not offer.is_over:
            return self._enrolment.today
        return None if self._is_change else offer.period.starts_on

    def _show_more(self) -> None:
        self._shows_more = True
        self._show_what_applies()

    def _give_up_rest(self) -> None:
        if self.fields.quote is not None:
            self.fields.amount.set_value(self.fields.quote.received)
            self.cause.set_value(ChangeCause.NEW_FACT)
            self.form.changed.emit("amount")
            self.form.focus("reason")

    # Saving

    def _read_shown(self, key: str) -> Any:
        """Return the value of a field, or None if it does not apply."""
        return None if self.form.fields[key].isHidden() else self.form.value(key)

    def _read_corrected_headcount(self) -> int | None:
        known = self.fields.offer.headcount
        typed: int | None = self._read_shown(self.fields.offer.measure)
        return None if known is None or typed == known.count else typed

    def _build_quoted_command(self, year: int) -> SaveEnrolment:
        edits = self.members.value()
        choices = self._enrolment.seasons[year].choices
        changed_on = self._read_shown("changed_on")
        if changed_on is None and self.lowerings.boxes and not self._is_mistake:
            changed_on = self._read_shown("refunded_on")  # the weeks left depend on it
        return SaveEnrolment(
            party_ids=tuple(edits),
            year=year,
            own_edits=edits,
            is_choice_only=not self._enrols,
            is_renewal=self._enrolment.is_renewal,
            is_mistake=self._is_mistake,
            changed_on=changed_on,
            lowerings=self.lowerings.value(),
            offers_missed_weeks=not self._enrolment.is_renewal,
            amount=self._read_shown("amount"),
            headcount=self.fields.offer.measure.pick(self._read_corrected_headcount(), None),
            turnover=self.fields.offer.measure.pick(None, self._read_corrected_headcount()),
            over={party_id: choices[party_id] for party_id in edits if party_id in choices},
        )

    def _build_command(self, values: dict[str, Any]) -> SaveEnrolment:
        command = replace(
            self._build_quoted_command(values["season_year"]),
            closed_id=self._closed_id,
            reason=values["reason"],
            refund_method=self._read_shown("refund_method"),
            refunded_on=self._read_shown("refunded_on"),
        )
        if self.fields.quote is not None and command.amount is None:
            command = replace(command, seen_amount=self.fields.quote.after)
        return command


def _explain_refund(quote: EnrolmentQuote, currency: str) -> str:
    refunds = quote.freed.refunds
    listed = _("That is {refunds}.", refunds=format_refunds(refunds, currency)) if refunds else ""
    return join_texts(listed, _explain_unrefunded(quote, currency))


def _explain_unrefunded(quote: EnrolmentQuote, currency: str) -> str:
    spent = quote.freed.spent_unless_refunded
    if not spent:
        return _("Without a refund, it is kept as credit.")
    return _(
        "Without a refund, {amount} goes to other dues of {names}.",
        amount=format_money(sum(spent.values(), ZERO), currency),
        names=format_list(list(spent)),
    )


def _format_title(draft: EnrolmentDraft, stopped_id: int | None) -> str:
    if stopped_id is not None:
        return _("Stop the class “{name}”", name=draft.activity_names[stopped_id])
    if draft.is_renewal:
        return _("Renewal")
    if len(draft.names) == 1:
        return _("Enrolment of {name}", name=next(iter(draft.names.values())))
    return _("Enrolment of {count} members", count=len(draft.names))
