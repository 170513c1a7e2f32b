"""Provide the season and the amount of an enrolment with its running total, in its dialog and for a new member."""

from collections.abc import Callable, Iterator
from decimal import Decimal

from PySide6.QtCore import QObject, Signal

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, join_texts
from secretariat.core.money import get_currency
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.rows.enrolment_form import EnrolmentDraft, EnrolmentQuote
from secretariat.features.dues.text.payment_phrases import format_held_surpluses
from secretariat.features.dues.ui.shared.choice_fields import ChoiceFields
from secretariat.features.dues.ui.shared.radio_field import RadioField
from secretariat.features.members.commands import AddMember
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.validated_form_grid import COLUMNS, FormWidget
from secretariat.ui.widgets.value_edits import MoneyEdit

QuotedCommand = SaveEnrolment | AddMember


class EnrolmentFields(QObject):
    """Keep the season, the amount and the total of a form in step.

    The form places each field with an ``add_…`` method, shows ``total``, and calls :meth:`start` once it is filled.
    ``offer_changed`` gives the ``SeasonOffer`` of another season, and ``quoted`` tells that ``quote`` has changed.
    """

    offer_changed = Signal(object)
    quoted = Signal()

    def __init__(self, form: FormWidget, draft: EnrolmentDraft) -> None:
        super().__init__(form)
        self._form = form
        self._draft = draft
        self._requested: QuotedCommand | None = None
        self.offer = draft.seasons[draft.year]
        self.quote: EnrolmentQuote | None = None

        self.season = RadioField({year: offer.period.label for year, offer in draft.seasons.items()})
        self.season.set_value(None if draft.asks_season else draft.year)
        self.season.switched.connect(self._follow_season)
        self.amount = MoneyEdit(currency=get_currency(draft.currency))
        self.total = ResultStrip()

    def add_season(self, span: int = COLUMNS) -> None:
        """Add the choice of the season. The total names it anyway, so a lone season is hidden."""
        field = self._form.add("season_year", _("Season"), self.season, span, missing=_("Choose the season."))
        if len(self._draft.seasons) == 1:
            field.hide()

    def add_amount(self, span: int, help: str = "") -> None:
        """Add, hidden, the field for another amount than the proposed one."""
        self._form.add("amount", _("Other amount"), self.amount, span, help=help).hide()

    def start(self, context: UiContext, build_command: Callable[[int], QuotedCommand]) -> None:
        """Follow the user's input. ``build_command`` takes a season's starting year, and says what saving would do."""
        self._context = context
        self._build_command = build_command
        # The other fields react to the same input first, for example by proposing a household.
        self._timer = make_debounce_timer(self, 0, self._request_quote)
        self._form.changed.connect(lambda _key: self._timer.start())
        self._request_quote()

    def reload_total(self) -> None:
        """Compute the total again although the input is the same, since somebody else may have changed the due."""
        self._requested = None
        self._request_quote()

    def _follow_season(self) -> None:
        offer = self._draft.seasons.get(self.season.value() or 0, self.offer)
        if offer is not self.offer:
            self.offer = offer
            self.offer_changed.emit(offer)

    def _check_choices(self) -> None:
        """Raise ``UserError`` if there can be no total before the user has chosen something."""
        if self.season.value() is None:
            raise UserError(N_("Choose the season."))
        if self._draft.is_renewal and not self.offer.enrollable_ids:
            message = N_("There is nobody to enrol for {year}. Choose active members who are not enrolled yet.")
            raise UserError(message, year=self.offer.period.label)

    def _request_quote(self) -> None:
        app = self._context.app
        try:
            self._check_choices()
            command = self._build_command(self.offer.period.year)
        except UserError as error:
            self._requested = None
            self._show_outcome(error)
            return

        def show_if_current(outcome: EnrolmentQuote | UserError) -> None:
            if command is self._requested:
                self._show_outcome(outcome)

        if app is not None and command != self._requested:
            self._requested = command
            act(self._context, lambda _progress: _load_quote(app, command), on_done=show_if_current, owner=self)

    def _show_outcome(self, outcome: EnrolmentQuote | UserError) -> None:
        self.quote = outcome if isinstance(outcome, EnrolmentQuote) else None
        if isinstance(outcome, UserError):
            self.total.set_result("warn", str(outcome))
        elif any(question.chosen_amount is None for question in outcome.lowerings):
            self.total.set_result("info", _("Choose by how much the due is lowered."))
        elif outcome.has_price:
            self._show_total(outcome)
        else:
            self.total.set_result("info", "")
        self.quoted.emit()

    def _show_total(self, quote: EnrolmentQuote) -> None:
        amount = self._format(quote.after)
        if quote.is_shared and not (quote.lowerings and len(self.offer.choices) > 1):
            text = _("Household’s total for {year}: {amount}", year=self.offer.period.label, amount=amount)
        else:
            text = _("Total for {year}: {amount}", year=self.offer.period.label, amount=amount)
        if quote.before != quote.after and (quote.before or quote.is_protected):
            text = _("{total} instead of {before}", total=text, before=self._format(quote.before))

        warning = format_held_surpluses(quote.held_surpluses, self._draft.currency)
        detail = join_texts(warning, *self._explain_family(quote), self._explain(quote))
        self.total.set_result("warn" if warning or quote.needs_credit_note else "info", text, detail)
        self.amount.setPlaceholderText(amount)

    def _explain_family(self, quote: EnrolmentQuote) -> Iterator[str]:
        if quote.family_reduction:
            yield _("The family discount of {amount} is deducted.", amount=self._format(quote.family_reduction))
        for name, amount in quote.relative_amounts.items():
            yield _("The due of {name} becomes {amount}.", name=name, amount=self._format(amount))
        for name, amount in quote.freed.passed_on.items():
            yield _("The {amount} overpaid goes to what {name} owes.", name=name, amount=self._format(amount))
        for name, amount in quote.freed.offered.items():
            yield _(
                "When you save, you can use {amount} to pay what {name} owes.", name=name, amount=self._format(amount)
            )

    def _explain(self, quote: EnrolmentQuote) -> str:
        season = self.offer.period.label
        if quote.needs_credit_note:
            return _("Changing an invoiced due needs a credit note.")
        if self._draft.is_renewal or self.offer.enrolled_ids == self.offer.choices.keys():
            return ""
        if self.offer.enrolled_ids:
            return _(
                "Those who are not enrolled for {year} stay so. Their renewal will propose these choices.", year=season
            )
        return _("There is no enrolment for {year} yet.", year=season)

    def _format(self, amount: Decimal) -> str:
        return format_money(amount, self._draft.currency)


class NewMemberFields(EnrolmentFields):
    """Add the rate, the activities and the discount, as fields of a new member's form."""

    def __init__(self, form: FormWidget, draft: EnrolmentDraft) -> None:
        super().__init__(form, draft)
        self._has_chosen_season = False
        self._missing_rate = N_("Choose the rate.")

        self.choices = ChoiceFields(draft, self.offer)
        self.rate = self.choices.rate
        self.activities = self.choices.activities
        self.offer_changed.connect(self.choices.show_offer)
        self.quoted.connect(self._offer_amount)
        form.changed.connect(self._follow_input)

    def add_rate(self, title: str, span: int, help_text: str = "", *, is_category: bool) -> None:
        if is_category:
            self._missing_rate = N_("Choose the category.")
        self._form.add(
            "category_id", title, self.rate, span, required=True, missing=_(self._missing_rate), help=help_text
        )

    def add_activities(self) -> None:
        if self.activities.boxes:
            self._form.add("activity_ids", _("Activities"), self.activities)

    def add_discount(self) -> None:
        self._form.add("discount", _("Discount"), self.choices.discount)

    def _check_choices(self) -> None:
        super()._check_choices()
        if self.rate.value() is None:
            raise UserError(self._missing_rate)

    def _follow_input(self, key: str) -> None:
        """Ask for the season of somebody who joined in another one: she may be typed late, or be a long-time member."""
        if key == "season_year":
            self._has_chosen_season = True
        elif key == "joined_on" and not self._has_chosen_season and (joined_on := self._form.value(key)):
            others = [offer.period for offer in self._draft.seasons.values() if offer is not self.offer]
            if any(period.starts_on <= joined_on <= period.ends_on for period in others):
                self.season.set_value(None)

    def _offer_amount(self) -> None:
        is_protected = self.quote is not None and self.quote.is_protected
        self._form.fields["amount"].setVisible(is_protected or bool(self.amount.text()))


def _load_quote(app: Application, command: QuotedCommand) -> EnrolmentQuote | UserError:
    """Load the amounts that a command would give, or why it would be refused."""
    try:
        if isinstance(command, AddMember):
            return app.dues.quote_new_member(command)
        return app.dues.quote_enrolment(command)
    except UserError as error:
        return error
