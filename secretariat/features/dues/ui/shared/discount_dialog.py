"""Open the dialog that gives the same discount to one or more members, or removes theirs."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Protocol

from PySide6.QtCore import QSize

from secretariat.core.i18n import _, ngettext
from secretariat.core.money import get_currency
from secretariat.features.association.rules.statutory_dates import MembershipPeriod
from secretariat.features.dues.commands import SetDiscount
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.ui.shared.dues_option_fields import DiscountField
from secretariat.ui.actions import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.validated_form_grid import FormWidget


class DiscountedMember(Protocol):
    """Describe a row of a list of members; ``id`` is the party id."""

    @property
    def id(self) -> int: ...

    @property
    def name(self) -> str: ...

    @property
    def discount(self) -> Discount | None: ...


def open_discount_dialog(
    page: Page, members: Sequence[DiscountedMember], season: MembershipPeriod, currency: str
) -> None:
    """Ask for a discount that counts from ``season`` on, starting from the present one of a single member."""
    party_ids = tuple(member.id for member in members)
    form = FormWidget()
    discount = DiscountField(season, get_currency(currency))
    has_discount = any(member.discount for member in members)
    form.add("discount", _("Discount"), discount, help=_("Leave empty to remove the discount.") if has_discount else "")
    dialog = FormDialog(
        page,
        form,
        title=ngettext("Discount for {name}", "Discount for {count} members", len(members), name=members[0].name),
        verb=_("Save"),
        size=QSize(680, 280),
        make=lambda _values: SetDiscount(party_ids=party_ids, discount=discount.checked_value(), year=season.year),
        send=page.context.opened.dues.set_discount,
        draft_name=f"discount:{season.year}:{hash(party_ids)}",
    )
    present = members[0].discount
    if len(members) > 1 or present is None:
        dialog.begin()
        return
    service = page.context.opened.members

    def load(_progress: object) -> Discount:
        # Only the member's record says how long a discount lasts.
        recorded = service.member(members[0].id).discount
        if recorded is not None and replace(recorded, year=present.year) == present:
            return recorded
        return replace(present, year=season.year)

    act(page.context, load, on_done=lambda initial: dialog.begin({"discount": initial}), owner=page)
