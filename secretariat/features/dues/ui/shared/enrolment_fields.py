"""Provide the fields of an enrolment, with their running total.

They serve three forms: that of a new member, the dialog of one member, and the dialog of several, in which a field that
is left alone keeps each member's own value.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal

from PySide6.QtCore import QObject, Signal

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.field_copying import UNCHANGED, Unchanged
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_money, join_texts
from secretariat.core.money import get_currency
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.rows.enrolment_form import EnrolmentDraft, EnrolmentQuote, SeasonOffer
from secretariat.features.dues.rules.enrolment_edits import NO_EDIT, EnrolmentEdit
from secretariat.features.dues.rules.rates import propose_rate_for_age
from secretariat.features.dues.text.payment_phrases import format_held_surpluses
from secretariat.features.dues.ui.shared.season_field import SeasonField
from secretariat.features.members.commands import AddMember
from secretariat.features.members.rules.age import is_minor
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.ui.shared.activities_field import ActivitiesField
from secretariat.features.members.ui.shared.discount_field import DiscountField
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import MoneyEdit

QuotedCommand = SaveEnrolment | AddMember

_SAME_RATE = None  # the option « No change », and the ``category_id`` of an edit that keeps each member's rate


class EnrolmentFields(QObject):
    """Keep the season, rate, activities, discount and amount of a form in step.

    The form places each field with an ``add_…`` method, shows ``total``, and calls :meth:`start` once it is filled.
    ``updated`` is emitted when ``offer`` or ``quote`` has changed.
    """

    updated = Signal()

    def __init__(self, form: FormWidget, draft: EnrolmentDraft) -> None:
        super().__init__(form)
        self._form = form
        self._draft = draft
        self._requested: dict[int, QuotedCommand] = {}
        self._has_chosen_season = False
        self._has_chosen_rate = False
        self.offer = draft.seasons[draft.year]
        self.quote: EnrolmentQuote | None = None

        rates: list[tuple[int | None, str]] = list(draft.rate_names.items())
        if draft.is_for_several_members:
            rates.insert(0, (_SAME_RATE, _("No change")))
        offered_ids = {id_ for offer in draft.seasons.values() for id_ in offer.activity_prices}
        currency = get_currency(draft.currency)

        self.season = SeasonField({year: offer.period.label for year, offer in draft.seasons.items()})
        self.rate = ComboField(rates)
        self.activities = ActivitiesField(
            {id_: name for id_, name in draft.activity_names.items() if id_ in offered_ids}
        )
        self.discount = DiscountField(self.offer.period, currency)
        self.amount = MoneyEdit(currency=currency)
        self.total = ResultStrip()

        self.season.set_value(None if draft.asks_season else draft.year)
        self._show_choices(NO_EDIT)

    def add_season(self) -> None:
        """Add the choice of the season. A new member's total names it anyway, so a lone season is hidden there."""
        field = self._form.add("season_year", _("Season"), self.season, missing=_("Choose the season."))
        if len(self._draft.seasons) == 1 and self._draft.is_for_new_member:
            field.hide()

    def add_rate(self, title: str, span: int, help_text: str = "") -> None:
        self._form.add("category_id", title, self.rate, span, required=self._draft.is_for_new_member, help=help_text)

    def add_activities(self) -> None:
        if self.activities.boxes:
            self._form.add("activity_ids", _("Activities"), self.activities)

    def add_discount(self) -> None:
        help_text = _("Enter 0 to remove all their discounts.") if self.offer.has_mixed_discounts else ""
        self._form.add("discount", _("Discount"), self.discount, help=help_text)

    def add_amount(self, span: int) -> None:
        """Add the field for another amount than the proposed one. It appears when there is a due to set."""
        self._form.add("amount", _("Other amount"), self.amount, span).hide()

    def start(self, context: UiContext, build_command: Callable[[int], QuotedCommand]) -> None:
        """Follow the user's input. ``build_command`` takes a season's starting year, and says what saving would do."""
        self._context = context
        self._build_command = build_command
        # The other fields react to the same input first, for example by proposing a household.
        self._timer = make_debounce_timer(self, 0, self._request_quotes)
        self._form.changed.connect(self._follow_input)
        self.rate.activated.connect(self._keep_rate)

        self._show_offer(self._get_chosen_offer())
        self._request_quotes()

    def reload_total(self) -> None:
        """Compute the total again although the input is the same, since somebody else may have changed the due."""
        self._requested = {}
        self._request_quotes()

    def read_edit(self, year: int) -> EnrolmentEdit:
        """Return what the user has changed, as it applies to the season that starts in ``year``."""
        ticked_ids = frozenset(self.activities.value())
        common_ids, taken_ids = _compare_activities([choice.activity_ids for choice in self.offer.choices.values()])
        return EnrolmentEdit(
            category_id=self._read_rate(),
            added_ids=(ticked_ids - common_ids).intersection(self._draft.seasons[year].activity_prices),
            removed_ids=taken_ids - ticked_ids - self.activities.get_mixed_ids(),
            discount=self._read_discount(year),
        )

    def _read_rate(self) -> int | None:
        """Return the id of the chosen rate, or ``_SAME_RATE`` if all the members have it already."""
        rate_id: int | None = self.rate.value()
        former_ids = {choice.category_id for choice in self.offer.choices.values()}
        return _SAME_RATE if former_ids == {rate_id} else rate_id

    def _read_discount(self, year: int) -> Discount | Unchanged | None:
        """Return the discount for the season that starts in ``year``, None to remove theirs, or ``UNCHANGED``."""
        discount = self.discount.value()
        is_left_blank = not self.discount.number.text().strip()
        if self.offer.discounts == {discount} or (self.offer.has_mixed_discounts and is_left_blank):
            return UNCHANGED
        if discount is not None and discount.year is not None:
            return replace(discount, year=year)
        return discount

    # Showing a season

    def _get_chosen_offer(self) -> SeasonOffer:
        return self._draft.seasons[self.season.value() or self._draft.year]

    def _follow_input(self, key: str) -> None:
        offer = self._get_chosen_offer()
        if key == "joined_on" and not self._has_chosen_season:
            self._follow_joining_date(self._form.value(key))
        elif key == "born_on" and not self._has_chosen_rate:
            self._follow_birth_date(self._form.value(key))
        elif key == "season_year":
            self._has_chosen_season = True
            # What the user changed before choosing the season also applies to the new one.
            edit = self.read_edit(offer.period.year)
            self._show_offer(offer)
            self._show_choices(edit)
            self._requested = {}
        self._timer.start()

    def _keep_rate(self) -> None:
        self._has_chosen_rate = True

    def _follow_birth_date(self, born_on: date | None) -> None:
        if born_on is not None and self.rate.value() is not None:
            is_child = is_minor(born_on, self._context.today())
            self.rate.set_value(propose_rate_for_age(self._draft.rate_names, self.rate.value(), is_child=is_child))

    def _follow_joining_date(self, joined_on: date | None) -> None:
        """Ask for the season of somebody who joined in another one: she may be typed late, or be a long-time member."""
        others = [offer.period for offer in self._draft.seasons.values() if offer is not self.offer]
        if joined_on is not None and any(period.starts_on <= joined_on <= period.ends_on for period in others):
            self.season.set_value(None)

    def _show_offer(self, offer: SeasonOffer) -> None:
        self.offer = offer
        prices = dict(offer.activity_prices)
        if self.season.value() is None and self._draft.asks_season:
            prices = {**self._draft.seasons[self._draft.next_year].activity_prices, **prices}

        self.activities.show_prices({id_: self._format(price) for id_, price in prices.items()})
        self.discount.set_season(offer.period)
        self.updated.emit()

    def _show_choices(self, edit: EnrolmentEdit) -> None:
        choices = [edit.apply_to(choice) for choice in self.offer.choices.values()]
        if not choices:
            return

        rate_ids = {choice.category_id for choice in choices}
        self.rate.set_value(rate_ids.pop() if len(rate_ids) == 1 else _SAME_RATE)
        common_ids, taken_ids = _compare_activities([choice.activity_ids for choice in choices])
        self.activities.set_value(common_ids, taken_ids - common_ids)

        if isinstance(edit.discount, Unchanged):
            self.discount.set_value(None if self.offer.has_mixed_discounts else self.offer.discounts.pop())

    # The running total

    def _request_quotes(self) -> None:
        app = self._context.app
        years = {self.offer.period.year}
        if self._draft.asks_season:
            years |= {self._draft.year, self._draft.next_year}
        try:
            commands = {year: self._build_command(year) for year in years}
        except UserError as error:
            self._requested = {}
            self.total.set_result("warn", str(error))
            return

        if app is not None and commands != self._requested:
            self._requested = commands
            act(self._context, lambda _progress: _load_quotes(app, commands), on_done=self._show_quotes, owner=self)

    def _show_quotes(self, quotes: Mapping[int, EnrolmentQuote | UserError]) -> None:
        if self._draft.asks_season:
            known = {year: quote for year, quote in quotes.items() if isinstance(quote, EnrolmentQuote)}
            self.season.show_amounts({year: self._format(quote.after) for year, quote in known.items()})

        year = self.season.value()
        outcome = None if year is None else quotes.get(year)
        self.quote = outcome if isinstance(outcome, EnrolmentQuote) else None
        if outcome is None:
            self.total.set_result("warn", _("Choose the season."))
        elif isinstance(outcome, UserError):
            self.total.set_result("warn", str(outcome))
        elif outcome.has_price:
            self._show_total(outcome)
        else:
            self.total.set_result("info", "")

        self._form.fields["amount"].setVisible(self._can_set_amount() or bool(self.amount.text()))
        self.updated.emit()

    def _can_set_amount(self) -> bool:
        if self.quote is None or self._draft.is_for_several_members:
            return False
        return self.quote.is_protected or self.offer.can_enrol or bool(self.offer.enrolled_ids)

    def _show_total(self, quote: EnrolmentQuote) -> None:
        amount = self._format(quote.after)
        if quote.is_shared and not self._draft.is_for_several_members:
            text = _("Household’s total for {year}: {amount}", year=self.offer.period.label, amount=amount)
        else:
            text = _("Total for {year}: {amount}", year=self.offer.period.label, amount=amount)
        if quote.before != quote.after and (quote.before or quote.is_protected):
            text = _("{total} instead of {before}", total=text, before=self._format(quote.before))

        surpluses = format_held_surpluses(quote.held_surpluses, self._draft.currency)
        warning = join_texts(self._warn_of_replaced_discounts(), surpluses)
        detail = join_texts(warning, self._explain(quote))
        self.total.set_result("warn" if warning or quote.cancels_invoice else "info", text, detail)
        self.amount.setPlaceholderText(amount)

    def _warn_of_replaced_discounts(self) -> str:
        """Say that a group's discount takes the place of some that the form cannot show, or return nothing."""
        discount = self._read_discount(self.offer.period.year)
        if not self.offer.has_mixed_discounts or not isinstance(discount, Discount):
            return ""

        count = sum(choice.discount not in (None, discount) for choice in self.offer.choices.values())
        if not count:
            return ""
        return ngettext(
            "{count} member already has a discount. This one replaces it, even if it is smaller.",
            "{count} members already have a discount. This one replaces it, even if it is smaller.",
            count,
        )

    def _explain(self, quote: EnrolmentQuote) -> str:
        season = self.offer.period.label
        if quote.cancels_invoice:
            return _("Changing an invoiced due cancels its invoice by a credit note.")
        is_everybody_enrolled = self.offer.enrolled_ids == self.offer.choices.keys()
        if is_everybody_enrolled:
            return ""
        if self.offer.enrolled_ids:
            return _(
                "Those who are not enrolled for {year} stay so. Their renewal will propose these choices.", year=season
            )
        return _("There is no enrolment for {year} yet.", year=season)

    def _format(self, amount: Decimal) -> str:
        return format_money(amount, self._draft.currency)


def _compare_activities(activity_ids: list[frozenset[int]]) -> tuple[frozenset[int], frozenset[int]]:
    """Return the ids of the activities that all members take, and of those that any of them takes."""
    taken_ids = frozenset[int]().union(*activity_ids)
    return taken_ids.intersection(*activity_ids), taken_ids


def _load_quotes(app: Application, commands: Mapping[int, QuotedCommand]) -> dict[int, EnrolmentQuote | UserError]:
    """Load by year the amounts that each command would give, or why it would be refused."""
    quotes: dict[int, EnrolmentQuote | UserError] = {}
    for year, command in commands.items():
        try:
            if isinstance(command, AddMember):
                quotes[year] = app.dues.quote_new_member(command)
            else:
                quotes[year] = app.dues.quote_enrolment(command)
        except UserError as error:
            quotes[year] = error
    return quotes
