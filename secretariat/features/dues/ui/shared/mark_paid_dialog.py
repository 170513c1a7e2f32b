"""Record that members paid a season in full, which enrols those who are to renew."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, replace
from datetime import date
from functools import partial

from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.application import Application
from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import DuplicatePaymentError, UserError
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.core.roles import Permission
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.rows.enrolment_plans import SEASON_CHOICES, FullPaymentChoices, FullPaymentPlan
from secretariat.features.dues.rules.payment_season import EARLY_PAYMENT
from secretariat.features.dues.ui.shared.payment_dialog import open_payment_form
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.ledger.ui.shared.payment_means_picker import PaymentMeansPicker
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.duplicate_payment_question import confirm_duplicate_payment
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, clear_layout, column, fill_layout, label, set_shown
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_to_command import build_command_from_form, show_field_errors
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.segmented_control import SegmentedControl
from secretariat.ui.widgets.validated_form_grid import FormWidget

_MAX_NAMES = 4
_MAX_HOUSEMATE_BOXES = 6


@dataclass(frozen=True, slots=True, kw_only=True)
class _Proposal:
    """Hold what the dialog opens with; ``seasons`` is empty unless the user has to choose one."""

    party_ids: tuple[int, ...]
    year: int | None
    choices: FullPaymentChoices
    plan: FullPaymentPlan
    seasons: tuple[MembershipPeriod, ...]
    running_year: int
    past_before: date  # a payment before this date is for the season of its date
    asks_date: bool  # today is not proposed, because the user may be catching up an ended season


@needs(Permission.MONEY)
def ask_and_mark_paid(
    parent: QWidget,
    context: UiContext,
    party_ids: Collection[int],
    year: int | None = None,
    *,
    choices: FullPaymentChoices = SEASON_CHOICES,
    is_year_chosen: bool = True,
    on_saved: Callable[[], object] = lambda: None,
) -> None:
    """Open « A payé » for members, or say that they have nothing to pay.

    ``year`` is the starting year of the season on screen, if any; ``choices`` say what is ticked at first. If the user
    chose that season and it has ended, she must enter the date.
    """
    app = context.opened
    ids = tuple(party_ids)

    def open_dialog(proposal: _Proposal) -> None:
        if proposal.plan.names:
            MarkPaidDialog(parent, context, proposal, on_saved).open()
        elif ids:
            text = ngettext("This member has nothing to pay.", "These members have nothing to pay.", len(ids))
            context.notify(text, kind="refused")

    load = partial(_load_proposal, app, ids, year, choices, is_year_chosen=is_year_chosen)
    act(context, lambda _progress: load(), on_done=open_dialog, owner=parent)


def _load_proposal(
    app: Application, party_ids: tuple[int, ...], year: int | None, choices: FullPaymentChoices, *, is_year_chosen: bool
) -> _Proposal:
    running = app.association.period()
    past_before = date.min
    if year in (None, running.year) and not choices.for_debts:
        past_before = running.starts_on - EARLY_PAYMENT

    seasons: tuple[MembershipPeriod, ...] = ()
    if year is None and not choices.for_debts:
        next_season = app.dues.next_season()
        if next_season:
            seasons = (running, next_season)
            year = running.year

    plan = app.dues.preview_mark_paid(party_ids, year, choices)
    if seasons and not plan.charges:  # nothing is left to pay for the running season
        _running, following = seasons
        year = following.year
        plan = app.dues.preview_mark_paid(party_ids, year, choices)

    return _Proposal(
        party_ids=party_ids,
        year=year,
        choices=choices,
        plan=plan,
        seasons=seasons,
        running_year=running.year,
        past_before=past_before,
        asks_date=is_year_chosen and year is not None and year < running.year,
    )


def _find_past_year(app: Application, proposal: _Proposal, paid_on: date) -> int | None:
    """Return the starting year of the season of a date, or None if the members have nothing to pay for it."""
    year = app.association.period(paid_on).year
    return year if app.dues.preview_mark_paid(proposal.party_ids, year, proposal.choices).total else None


class MarkPaidDialog(ModalDialog):
    """Ask how and when some members paid, then record one payment for each member or household."""

    def __init__(
        self, parent: QWidget, context: UiContext, proposal: _Proposal, on_saved: Callable[[], object]
    ) -> None:
        super().__init__(parent, _("Payment"), _format_names(proposal.plan.names.values()))
        self.setMinimumWidth(520)
        self._context = context
        self._screen = parent
        self._on_saved = on_saved
        self.accepted.connect(on_saved)

        self._party_ids = proposal.party_ids
        self._year = proposal.year
        self._choices = proposal.choices
        self._plan = proposal.plan
        self._proposal = proposal
        self._past_on: date | None = None  # the payment's date, if it is old enough to choose the season
        self._has_chosen_season = False
        self._can_save = False

        if proposal.seasons:
            options = [(str(season.year), season.label) for season in proposal.seasons]
            self.season = SegmentedControl(options, name=_("Season"), stretch=True)
            self.season.choose(str(proposal.year))
            self.season.chosen.connect(self._choose_season)
            self.body.addWidget(self.season)

        self.summary = label("", wrap=True)
        self.season_box: QCheckBox | None = None
        self.housemate_boxes: dict[tuple[int, ...], QCheckBox] = {}
        self.owing_boxes: dict[tuple[int, ...], QCheckBox] = {}
        self.debt_boxes: dict[int, QCheckBox] = {}
        self._boxes = column(spacing=4)
        self._build_form(context, asks_date=proposal.asks_date)

        self.strip = ResultStrip("bad")
        self.strip.set_result("bad", "")
        fill_layout(self.body, self.summary, self._boxes, self.form, self.strip, None)
        self.full_form_link = button(_("Part payment, cheque number…"), "link", on=self._open_payment_form)
        self.footer.insertWidget(0, self.full_form_link)
        self.save_button = self.add_form_buttons(pgettext("payment", "Record"), on=self.submit, is_default=True)

        self._show_plan(proposal.plan)
        if proposal.asks_date and self._has_money_to_date:
            self.paid_on.setFocus()
        else:
            self.save_button.setFocus()

    def _build_form(self, context: UiContext, *, asks_date: bool) -> None:
        self.method = PaymentMeansPicker(context)
        self.method.set_value(PaymentMethod.CHEQUE if context.member_kind.has_persons else PaymentMethod.TRANSFER)
        self.paid_on = DateEdit(DateTense.PAST, None if asks_date else context.today(), today=context.today)
        self.paid_on.requires_year = asks_date
        self.paid_on.value_changed.connect(self._follow_date)

        self.form = FormWidget()
        self.form.add("method", pgettext("payment", "Method"), self.method)
        hint = _("Enter the date with its year.") if asks_date else ""
        missing = _("Enter the date it was received.")
        self.form.add("paid_on", _("Received on"), self.paid_on, 6, missing=missing, help=hint)
        self.form.submitted.connect(self.submit)

    @property
    def _has_money_to_date(self) -> bool:
        """Return whether something is paid. If not, the method and the date are disabled."""
        return self._plan.total > 0

    def submit(self) -> None:
        """Record the payments and close, or show why they were refused."""
        if not self._can_save:
            return
        if not self._plan.total and self.paid_on.value() is None:  # no money to date, and the field is disabled
            self.paid_on.set_value(self._context.today())
        self._record(is_another=False)

    def _record(self, *, is_another: bool) -> None:
        def on_refused(error: UserError) -> None:
            if not isinstance(error, DuplicatePaymentError):
                self._show_error(error)
            elif confirm_duplicate_payment(self._context, self, error):
                self._record(is_another=True)

        mark_paid = partial(
            self._context.opened.dues.mark_paid,
            self._party_ids,
            year=self._year or self._proposal.running_year,
            choices=self._choices,
            account_id=self.method.account_id(),
            is_another=is_another,
        )
        answer: tuple[PaymentMethod, date] | None = build_command_from_form(
            self.form, lambda values: (values["method"], values["paid_on"]), on_refused=self._show_error
        )
        if answer is not None:
            submit_form_command(
                self._context,
                self.form,
                answer,
                lambda method_and_date: mark_paid(*method_and_date),
                on_done=lambda _result: self.accept(),
                on_refused=on_refused,
                owner=self,
            )

    def _show_plan(self, plan: FullPaymentPlan) -> None:
        self._plan = plan
        title = _("Payment of {amount}", amount=format_money(plan.total, plan.currency))
        if plan.renewals and not plan.total:
            title = _("Enrolment without a payment")
        self.title.setText(title)
        self.setWindowTitle(title)
        self.setAccessibleName(title)

        if plan.names:
            self.subtitle.setText(_format_names(plan.names.values()))
        self.summary.setText(_format_summary(plan))
        if not (self.housemate_boxes or self.owing_boxes or self.debt_boxes):
            self._add_boxes(plan)
        for box in (*self.housemate_boxes.values(), *self.owing_boxes.values()):
            set_shown(box, self._choices.with_season)

        self.form.setEnabled(self._has_money_to_date)
        set_shown(self.full_form_link, len(plan.names) == 1)
        self._set_can_save(bool(plan.charges))

    def _set_can_save(self, can_save: bool) -> None:
        """Allow saving, or forbid it while there is nothing to pay or the amount is being computed."""
        self._can_save = can_save
        self.save_button.setEnabled(can_save)

    def _add_boxes(self, plan: FullPaymentPlan) -> None:
        if plan.debts and plan.season_years:
            seasons = format_list([plan.labels[year] for year in plan.season_years])
            text = pgettext("column", "Dues {year}", year=seasons)
            self.season_box = self._add_box(text, is_ticked=self._choices.with_season)

        for party_ids, names in _group_housemates(plan.housemates).items():
            text = _("Also renew {names} (same household)", names=names)
            is_ticked = self._choices.left_out_ids.isdisjoint(party_ids)
            self.housemate_boxes[party_ids] = self._add_box(text, is_ticked=is_ticked)

        # They start unticked, as in the payment form: their dues may be paid apart.
        for party_ids, names in _group_housemates(plan.owing_housemates).items():
            text = _("Also pay for {names} (same household)", names=names)
            is_ticked = self._choices.paid_housemate_ids.issuperset(party_ids)
            self.owing_boxes[party_ids] = self._add_box(text, is_ticked=is_ticked)

        for year, owed in sorted(plan.debts.items()):
            amount = format_money(owed, plan.currency)
            text = _("Debt for {year}: {amount}", amount=amount, year=plan.labels[year])
            self.debt_boxes[year] = self._add_box(text, is_ticked=year in self._choices.debt_years)

    def _add_box(self, text: str, *, is_ticked: bool) -> QCheckBox:
        box = QCheckBox(text.replace("&", "&&"), self)
        box.setChecked(is_ticked)
        box.toggled.connect(self._reload)
        self._boxes.addWidget(box)
        return box

    def _choose_season(self, key: str) -> None:
        self._has_chosen_season = True
        self._change_season(int(key))

    def _follow_date(self, paid_on: date | None) -> None:
        """Show the season of an old payment's date, unless the user has chosen one."""
        if paid_on is None or self._has_chosen_season:
            return
        proposal = self._proposal
        past_on = paid_on if paid_on < proposal.past_before else None
        if past_on == self._past_on:
            return

        def show(past_year: int | None) -> None:
            if past_on != self._past_on:
                return
            if proposal.seasons:
                set_shown(self.season, past_year is None)
            year = past_year or proposal.year
            if year != self._year:
                kept_ids = self._choices.kept_ids.union(*self.housemate_boxes)
                self._choices = replace(self._choices, kept_ids=kept_ids)
                self._change_season(year)
            else:
                self._reload()

        self._past_on = past_on
        self._set_can_save(False)
        if past_on is None:
            show(None)
        else:
            app = self._context.opened
            act(self._context, lambda _progress: _find_past_year(app, proposal, paid_on), on_done=show, owner=self)

    def _change_season(self, year: int | None) -> None:
        self._year = year
        clear_layout(self._boxes)
        self.season_box = None
        self.housemate_boxes.clear()
        self.owing_boxes.clear()
        self.debt_boxes.clear()
        self._reload()

    def _reload(self) -> None:
        """Compute the amount for what is ticked; nothing can be saved until it is shown."""
        left_out_ids = self._choices.left_out_ids.difference(*self.housemate_boxes)  # unticked for another season
        for party_ids, box in self.housemate_boxes.items():
            if not box.isChecked():
                left_out_ids = left_out_ids.union(party_ids)

        kept_ids = self._choices.kept_ids
        for party_ids, box in self.owing_boxes.items():
            if box.isChecked():
                kept_ids = kept_ids.union(party_ids)
                left_out_ids = left_out_ids.difference(party_ids)
            else:
                left_out_ids |= kept_ids.intersection(party_ids)

        debt_years = frozenset(year for year, box in self.debt_boxes.items() if box.isChecked())
        with_season = self.season_box is None or self.season_box.isChecked()
        choices = replace(
            self._choices, left_out_ids=left_out_ids, kept_ids=kept_ids, debt_years=debt_years, with_season=with_season
        )
        self._choices = choices
        self._set_can_save(False)
        preview = partial(self._context.opened.dues.preview_mark_paid, self._party_ids, self._year, choices)

        def show(plan: FullPaymentPlan) -> None:
            if choices is self._choices:
                self._show_plan(plan)

        act(self._context, lambda _progress: preview(), on_done=show, owner=self)

    def _show_error(self, error: UserError) -> None:
        if not show_field_errors(self.form, error):
            self.strip.set_result("bad", str(error))

    def _open_payment_form(self) -> None:
        self.reject()
        (party_id,) = self._plan.names
        open_payment_form(
            self._screen,
            self._context,
            party_id=party_id,
            year=self._year,
            choices=self._choices,
            method=self.method.value(),
            account_id=self.method.account_id(),
            paid_on=self.paid_on.value(),
            asks_date=self._proposal.asks_date,
            then=lambda _payment_id, _paid_on: self._on_saved(),
        )


def _group_housemates(names: Mapping[int, str]) -> dict[tuple[int, ...], str]:
    """Return the names on each check box, by its party ids: one box each, or one for all if they are many."""
    if len(names) > _MAX_HOUSEMATE_BOXES:
        return {tuple(names): _format_names(names.values())}
    return {(party_id,): name for party_id, name in names.items()}


def _format_summary(plan: FullPaymentPlan) -> str:
    if not (plan.charges or plan.season_years):
        return _("There is nothing left to pay for this season.")
    text = _("Dues for {years}.", years=format_list([plan.labels[year] for year in plan.years]))
    if plan.debts and plan.season_years:
        text = _("Tick what was paid.")

    joined = sum((due.charge.amount - due.plan.owed for due in plan.renewals), ZERO)
    if joined > 0:
        amount = format_money(joined, plan.currency)
        text += " " + _("This includes {amount} owed for relatives who are already enrolled.", amount=amount)
    if plan.credit_used:
        text += " " + _("A credit of {amount} is deducted.", amount=format_money(plan.credit_used, plan.currency))
    return text


def _format_names(names: Collection[str]) -> str:
    if len(names) > _MAX_NAMES:
        return ngettext("{count} member", "{count} members", len(names))
    return format_list(list(names))
