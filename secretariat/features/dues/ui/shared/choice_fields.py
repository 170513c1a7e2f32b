"""Provide the controls of a rate, activities and a discount, and read what the user changed in them."""

from collections.abc import Sequence

from secretariat.core.field_copying import UNCHANGED, Unchanged
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.core.money import get_currency
from secretariat.features.dues.rows.enrolment_form import EnrolmentDraft, SeasonOffer
from secretariat.features.dues.rules.enrolment_edits import NO_EDIT, EnrolmentEdit
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.season_rows import SeasonChoice
from secretariat.features.members.ui.shared.activities_field import ActivitiesField
from secretariat.features.members.ui.shared.discount_field import DiscountField
from secretariat.ui.widgets.combo_field import ComboField


class ChoiceFields:
    """Hold the controls for one member, for a new one (no ``party_ids``), or for several at once.

    For several, a control that is left alone keeps each member's own value.
    """

    def __init__(self, draft: EnrolmentDraft, offer: SeasonOffer, party_ids: Sequence[int] = ()) -> None:
        self._draft = draft
        self._offer = offer
        self._party_ids = party_ids

        rates: list[tuple[int | None, str]] = list(draft.rate_names.items())
        if len(party_ids) > 1:
            rates.insert(0, (None, _("No change")))
        elif not party_ids and len(rates) > 1:
            rates.insert(0, (None, _("Choose…")))
        self.rate = ComboField(rates)

        offered_ids = {id_ for season in draft.seasons.values() for id_ in season.activity_prices}
        names = {id_: name for id_, name in draft.activity_names.items() if id_ in offered_ids}
        self.activities = ActivitiesField(names)
        self.discount = DiscountField(offer.period, get_currency(draft.currency))
        self.show_edit(NO_EDIT)

    @property
    def discounts(self) -> list[Discount | None]:
        """Return each member's discount before the edit."""
        return [choice.discount for choice in self._list_choices()]

    def show_offer(self, offer: SeasonOffer) -> None:
        """Show another season. What the user has changed so far also applies to it."""
        edit = self.read_edit()
        self._offer = offer
        self.show_edit(edit)

    def read_edit(self) -> EnrolmentEdit:
        """Return what the user has changed."""
        choices = self._list_choices()
        rate_id = self.rate.value()
        ticked_ids = frozenset(self.activities.value())
        common_ids, taken_ids = _compare_activities(choices)
        return EnrolmentEdit(
            category_id=None if {choice.category_id for choice in choices} == {rate_id} else rate_id,
            added_ids=(ticked_ids - common_ids).intersection(self._offer.activity_prices),
            removed_ids=taken_ids - ticked_ids - self.activities.get_mixed_ids(),
            discount=self._read_discount(),
        )

    def describe(self) -> str:
        return join_details(self.rate.currentText(), self.activities.describe_value(), self.discount.describe_value())

    def _read_discount(self) -> Discount | Unchanged | None:
        """Return the discount, None to remove theirs, or ``UNCHANGED``."""
        discount = self.discount.value()
        former = set(self.discounts)
        is_left_blank = not self.discount.number.text().strip()
        if former == {discount} or (len(former) > 1 and is_left_blank):
            return UNCHANGED
        return discount

    def _list_choices(self) -> list[SeasonChoice]:
        return [self._offer.choices[party_id] for party_id in self._party_ids if party_id in self._offer.choices]

    def show_edit(self, edit: EnrolmentEdit) -> None:
        """Show the members' choices as an edit leaves them."""
        prices = self._offer.activity_prices
        self.discount.set_season(self._offer.period)

        if choices := [edit.apply_to(choice) for choice in self._list_choices()]:
            rate_ids = {choice.category_id for choice in choices}
            self.rate.set_value(rate_ids.pop() if len(rate_ids) == 1 else None)
            common_ids, taken_ids = _compare_activities(choices)
            self.activities.set_value(common_ids, taken_ids - common_ids)
            if isinstance(edit.discount, Unchanged):
                discounts = set(self.discounts)
                self.discount.set_value(discounts.pop() if len(discounts) == 1 else None)

        self.activities.show_prices({id_: format_money(price, self._draft.currency) for id_, price in prices.items()})


def _compare_activities(choices: Sequence[SeasonChoice]) -> tuple[frozenset[int], frozenset[int]]:
    """Return the ids of the activities that all members take, and of those that any of them takes."""
    activity_ids = [choice.activity_ids for choice in choices]
    taken_ids = frozenset[int]().union(*activity_ids)
    return taken_ids.intersection(*activity_ids), taken_ids
