"""Define the ORM models of dues (scales, campaigns, enrolments, dues, online orders) and their personal data."""

from datetime import date, time
from decimal import Decimal
from typing import TYPE_CHECKING

from sqlalchemy import BigInteger, ForeignKey, UniqueConstraint, false
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.core.roles import Permission
from secretariat.db.column_types import Cents, EnumType, Json, LargeInteger
from secretariat.db.model_base import Record
from secretariat.db.personal_data import (
    PersonalDataSpec,
    erased_column,
    kept_column,
    ownerless_tables,
)
from secretariat.features.dues import FEATURE
from secretariat.features.dues.rules.class_changes import ClassChange, Lowering
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.reductions import ReductionKind
from secretariat.features.dues.rules.settlement import DuesOrigin, Prorata, format_year_label
from secretariat.features.ledger.models import Receivable
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod, ReceivableKind
from secretariat.features.mail.models import Message
from secretariat.features.members.models import (
    DELETE_WITH_PARTY,
    FOLLOWS_MERGE,
    MERGED_BY_OWN_RULE,
    Membership,
    MembershipState,
)
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.hookspecs.people import PERSONAL_DATA

LIST_OPERATION_PREFIX = "list:"
"""Start of an imported payment's key, « list:2026:… », by which the next import knows it, credit included."""

DATED_OPERATION_SUFFIX = ":dated"
"""End of that key if the list gave the payment's date. Otherwise its date may be the import's default."""

GIFT_OPERATION_MARK = ":gift"
"""Part of that key if the list gave a gift with the payment, unlike a credit that was made a gift afterwards."""

REPLACEMENT_OPERATION_PREFIX = "after-reversal:"
"""Start of the key of a payment that replaces a locked one received on the same day; the reversal's id follows."""


class Scale(Record):
    """Store a scale of dues, in force from a date on."""

    __tablename__ = "scale"

    name: Mapped[str]
    effective_on: Mapped[date]
    prorata: Mapped[Prorata] = mapped_column(EnumType(Prorata), default=Prorata.NONE)
    measure: Mapped[SizeMeasure] = mapped_column(
        EnumType(SizeMeasure), default=SizeMeasure.HEADCOUNT, server_default="headcount"
    )
    # The tax that its amounts and those of the season's activities include, if they were typed before tax.
    taxation: Mapped[Taxation | None] = mapped_column(EnumType(Taxation), default=None)

    # With ``Prorata.FROM_DATE``: the percentage off, and its first date, which comes back every season.
    late_percent: Mapped[int | None] = mapped_column(default=None)
    late_from: Mapped[date | None] = mapped_column(default=None)

    # The family discount: a percentage or a sum from the second enrolment on, and perhaps another from the third.
    family_percent: Mapped[int | None] = mapped_column(default=None)
    family_amount: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    family_third_percent: Mapped[int | None] = mapped_column(default=None)
    family_third_amount: Mapped[Decimal | None] = mapped_column(Cents, default=None)

    @property
    def family_discount(self) -> FamilyDiscount | None:
        second = Discount(percent=self.family_percent, amount=self.family_amount)
        third = Discount(percent=self.family_third_percent, amount=self.family_third_amount)
        if second == third == Discount():
            return None
        return FamilyDiscount(None if second == Discount() else second, None if third == Discount() else third)

    @family_discount.setter
    def family_discount(self, rule: FamilyDiscount | None) -> None:
        rule = rule or FamilyDiscount(None)
        second = rule.second or Discount()
        third = rule.third or Discount()
        self.family_percent = second.percent
        self.family_amount = second.amount
        self.family_third_percent = third.percent
        self.family_third_amount = third.amount


class ScaleLine(Record):
    """Store an amount for a category, between two bounds (both included; no upper bound on the last one).

    The bounds are headcounts or turnovers, as the scale's ``measure`` says.
    """

    __tablename__ = "scale_line"

    scale_id: Mapped[int] = mapped_column(ForeignKey("scale.id"), index=True)
    category_id: Mapped[int] = mapped_column(ForeignKey("category.id"), index=True)
    from_headcount: Mapped[int] = mapped_column(LargeInteger, default=0)
    to_headcount: Mapped[int | None] = mapped_column(LargeInteger, default=None)
    amount: Mapped[Decimal] = mapped_column(Cents)
    is_never_reduced: Mapped[bool] = mapped_column(default=False, server_default=false())


class ScaleReduction(Record):
    """Store a percentage reduction rule of a scale; a rule that is not applied is only displayed."""

    __tablename__ = "scale_reduction"

    scale_id: Mapped[int] = mapped_column(ForeignKey("scale.id"), index=True)
    kind: Mapped[ReductionKind] = mapped_column(EnumType(ReductionKind))
    parameter: Mapped[int]
    percent: Mapped[int]
    is_applied: Mapped[bool] = mapped_column(default=True)


class ActivityPrice(Record):
    """Store an activity's price from the season that starts in ``year`` until its next price; None ends it."""

    __tablename__ = "activity_price"
    __extra__ = (UniqueConstraint("activity_id", "year"),)

    activity_id: Mapped[int] = mapped_column(ForeignKey("activity.id"))
    year: Mapped[int]
    amount: Mapped[Decimal | None] = mapped_column(Cents)
    is_never_reduced: Mapped[bool] = mapped_column(default=False, server_default=false())


class ClassSchedule(Record):
    """A class's dates, teacher and number of places, from the season that starts in ``year`` until its next schedule.

    Read it with ``load_schedules``. ``stopped_on`` holds for the season of ``year`` only; see ``load_stop_days``.
    """

    __tablename__ = "class_schedule"
    __permission__ = Permission.COMMON
    __extra__ = (UniqueConstraint("activity_id", "year"),)

    activity_id: Mapped[int] = mapped_column(ForeignKey("activity.id"))
    year: Mapped[int]
    starts_on: Mapped[date | None] = mapped_column(default=None)
    ends_on: Mapped[date | None] = mapped_column(default=None)
    teacher: Mapped[str] = mapped_column(default="")
    capacity: Mapped[int | None] = mapped_column(default=None)
    stopped_on: Mapped[date | None] = mapped_column(default=None)


class ClassSlot(Record):
    """A weekly lesson of a class. ``weekday`` is 0 for Monday."""

    __tablename__ = "class_slot"
    __permission__ = Permission.COMMON

    schedule_id: Mapped[int] = mapped_column(ForeignKey("class_schedule.id"), index=True)
    weekday: Mapped[int]
    starts: Mapped[time | None] = mapped_column(default=None)
    ends: Mapped[time | None] = mapped_column(default=None)
    place: Mapped[str] = mapped_column(default="")


class WaitingPupil(Record):
    """Somebody who waits for a place in a class, in the season that starts in ``year``."""

    __tablename__ = "waiting_pupil"
    __permission__ = Permission.COMMON
    __extra__ = (UniqueConstraint("party_id", "activity_id", "year"),)

    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), info=DELETE_WITH_PARTY)
    activity_id: Mapped[int] = mapped_column(ForeignKey("activity.id"), index=True)
    year: Mapped[int]
    since: Mapped[date]


class ActivitySuccession(Record):
    """The replacement, in renewals, of an activity that ended before the season that starts in ``year``."""

    __tablename__ = "activity_succession"
    __extra__ = (UniqueConstraint("activity_id", "year"),)

    activity_id: Mapped[int] = mapped_column(ForeignKey("activity.id"))
    year: Mapped[int]
    successor_id: Mapped[int] = mapped_column(ForeignKey("activity.id"), index=True)


class Campaign(Record):
    """Store the dates and the scale of one season's dues; ``origin`` says whether they were called."""

    __tablename__ = "campaign"
    # Posting the calls marks the campaign as sent, and adding a season's first member creates the campaign.
    __caused_by__ = (Message, Membership, MembershipState)
    __extra__ = (UniqueConstraint("year"),)

    year: Mapped[int]  # the season's starting year
    label: Mapped[str] = mapped_column(default="")
    starts_on: Mapped[date]
    ends_on: Mapped[date]
    called_on: Mapped[date]
    due_on: Mapped[date]
    scale_id: Mapped[int] = mapped_column(ForeignKey("scale.id"), index=True)
    prorata: Mapped[Prorata] = mapped_column(EnumType(Prorata), default=Prorata.NONE)
    closed_on: Mapped[date | None] = mapped_column(default=None)
    sent_on: Mapped[date | None] = mapped_column(default=None)
    origin: Mapped[DuesOrigin] = mapped_column(EnumType(DuesOrigin), default=DuesOrigin.CALL, server_default="call")

    @property
    def year_label(self) -> str:
        return format_year_label(self.year, self.label)


class Due(Receivable):
    """Store the amount owed for one enrolment, or for those that share a household rate.

    ``full_amount`` is the price of the rate alone; ``amount`` counts activities, members' discounts and late joining.
    Its first adjustment may be the scale's reduction of ``reduction_percent``. ``is_withdrawn`` marks a cancellation
    made by the program, which unlike a user's does not keep the member from owing that year again.
    """

    __identity__ = ReceivableKind.DUE

    # These columns are empty for the other receivables in the table.
    campaign_id: Mapped[int] = mapped_column(ForeignKey("campaign.id"), index=True, nullable=True)
    membership_id: Mapped[int] = mapped_column(
        ForeignKey("membership.id"), index=True, nullable=True, info=MERGED_BY_OWN_RULE
    )
    category_id: Mapped[int] = mapped_column(ForeignKey("category.id"), index=True, nullable=True)
    full_amount: Mapped[Decimal] = mapped_column(Cents, nullable=True)
    # The size that it was priced with, in the measure of its scale only.
    headcount: Mapped[int | None] = mapped_column(default=None)
    turnover: Mapped[int | None] = mapped_column(LargeInteger, default=None)
    reduction_percent: Mapped[int | None] = mapped_column(default=None)
    origin: Mapped[DuesOrigin] = mapped_column(EnumType(DuesOrigin), default=DuesOrigin.CALL, server_default="call")

    if TYPE_CHECKING:
        party_id: Mapped[int]


class Enrolment(Record):
    """Store that a member takes part in the season that starts in ``year``, with that season's rate and discount.

    Those who share a household rate have the same ``due_id``. It is None while the rate and the activities are free or
    have no price. ``surcharge`` is what an imported list asked above the price. With ``is_from_payment``, the
    enrolment ends if the payment that made it, ``payment_id`` where it is known, was a mistake.
    """

    __tablename__ = "enrolment"
    __caused_by__ = (Membership, MembershipState)
    __extra__ = (UniqueConstraint("party_id", "year"),)

    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), info=MERGED_BY_OWN_RULE)
    year: Mapped[int] = mapped_column(index=True)
    category_id: Mapped[int] = mapped_column(ForeignKey("category.id"))
    due_id: Mapped[int | None] = mapped_column(ForeignKey("receivable.id"), index=True)
    discount_percent: Mapped[int | None] = mapped_column(default=None)
    discount_amount: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    discount_reason: Mapped[str] = mapped_column(default="")
    surcharge: Mapped[Decimal] = mapped_column(Cents, default=ZERO)
    is_from_payment: Mapped[bool] = mapped_column(default=False)
    payment_id: Mapped[int | None] = mapped_column(ForeignKey("ledger_transaction.id"), index=True, default=None)
    enrolled_on: Mapped[date | None] = mapped_column(default=None)  # unknown for some free ones of version 1

    # The sum that the family discount takes off before late joining. It is fixed if a list or an order gave the amount.
    family_reduction: Mapped[Decimal] = mapped_column(Cents, default=ZERO, server_default="0")
    is_family_reduction_fixed: Mapped[bool] = mapped_column(default=False, server_default=false())
    # The family that she left during the season. It may have been deleted since, so this is no foreign key.
    former_household_id: Mapped[int | None] = mapped_column(BigInteger, index=True, default=None)

    @property
    def discount(self) -> Discount | None:
        if self.discount_percent is None and self.discount_amount is None:
            return None
        return Discount(percent=self.discount_percent, amount=self.discount_amount, reason=self.discount_reason)


class EnrolmentActivity(Record):
    """Store an activity of an enrolment, with the price charged for it before any discount."""

    __tablename__ = "enrolment_activity"
    __caused_by__ = (Membership, MembershipState)
    __extra__ = (UniqueConstraint("enrolment_id", "activity_id"),)

    enrolment_id: Mapped[int] = mapped_column(ForeignKey("enrolment.id"))
    activity_id: Mapped[int] = mapped_column(ForeignKey("activity.id"), index=True)
    amount: Mapped[Decimal] = mapped_column(Cents)


class ActivityChange(Record):
    """A class that a pupil stopped, changed to or resumed, with what was taken off its cost (``ClassChange``).

    A stopped class is no ``EnrolmentActivity`` any more, but is still charged.
    """

    __tablename__ = "activity_change"
    __caused_by__ = (Membership, MembershipState)

    enrolment_id: Mapped[int] = mapped_column(ForeignKey("enrolment.id"), index=True)
    activity_id: Mapped[int] = mapped_column(ForeignKey("activity.id"), index=True)
    changed_on: Mapped[date]
    is_stop: Mapped[bool]
    price: Mapped[Decimal] = mapped_column(Cents)
    weeks_off: Mapped[int] = mapped_column(default=0)
    week_count: Mapped[int] = mapped_column(default=0)
    amount_off: Mapped[Decimal] = mapped_column(Cents, default=ZERO)

    @property
    def change(self) -> ClassChange:
        return ClassChange(
            activity_id=self.activity_id,
            changed_on=self.changed_on,
            is_stop=self.is_stop,
            price=self.price,
            lowering=Lowering(weeks_off=self.weeks_off, week_count=self.week_count, amount_off=self.amount_off),
        )

    @change.setter
    def change(self, change: ClassChange) -> None:
        self.activity_id = change.activity_id
        self.changed_on = change.changed_on
        self.is_stop = change.is_stop
        self.price = change.price
        self.weeks_off = change.lowering.weeks_off
        self.week_count = change.lowering.week_count
        self.amount_off = change.lowering.amount_off


class StoredShare(Record):
    """Store what a due charges for a person's activity or, without a party and an activity, for its rate.

    Rows are replaced whenever the due is priced, except those with ``is_by_hand``, which add to the others. A due that
    is only a rate needs none. Read them with ``load_due_shares``.
    """

    __tablename__ = "stored_share"
    __caused_by__ = (Membership, MembershipState)

    due_id: Mapped[int] = mapped_column(ForeignKey("receivable.id"), index=True)
    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), index=True, info=DELETE_WITH_PARTY)
    activity_id: Mapped[int | None] = mapped_column(ForeignKey("activity.id"), index=True)
    amount: Mapped[Decimal] = mapped_column(Cents)
    is_by_hand: Mapped[bool] = mapped_column(default=False)


class Instalment(Record):
    """Store one instalment of a due's balance, in force from ``agreed_on`` until ``ended_on``."""

    __tablename__ = "instalment"
    __caused_by__ = (Membership, MembershipState)

    due_id: Mapped[int] = mapped_column(ForeignKey("receivable.id"), index=True)
    due_on: Mapped[date]
    amount: Mapped[Decimal] = mapped_column(Cents)
    agreed_on: Mapped[date]
    ended_on: Mapped[date | None] = mapped_column(default=None)


class DueRise(Record):
    """Store that a due was raised from ``noted_on``, and when that sum is payable. It is in no account.

    A negative amount lowers the latest rises. From ``planned_on``, the due's instalments include the rise.

    See docs/design/money.md#due-dates.
    """

    __tablename__ = "due_rise"
    __caused_by__ = (Membership, MembershipState)
    __is_derived__ = True

    due_id: Mapped[int] = mapped_column(ForeignKey("receivable.id"), index=True)
    amount: Mapped[Decimal] = mapped_column(Cents)
    noted_on: Mapped[date]  # ``date.min`` if the due's first amount was changed
    due_on: Mapped[date]
    planned_on: Mapped[date | None] = mapped_column(default=None)


class OrderItem(Record):
    """Store a membership or class of an online order, a ticket (with ``receivable_id``), or its gift.

    ``payment_id`` is the payment that the list made for it, or found already recorded. Until
    ``awaited_until``, HelloAsso is expected to collect another instalment.

    See docs/design/imports.md#online-orders.
    """

    __tablename__ = "order_item"

    reference: Mapped[str]
    ordered_on: Mapped[date]
    method: Mapped[PaymentMethod] = mapped_column(EnumType(PaymentMethod))
    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)
    year: Mapped[int | None]  # the season's starting year, for a membership or a class
    amount: Mapped[Decimal] = mapped_column(Cents)
    payment_id: Mapped[int | None] = mapped_column(ForeignKey("ledger_transaction.id"), index=True, default=None)
    awaited_until: Mapped[date | None] = mapped_column(default=None)
    is_refunded: Mapped[bool] = mapped_column(default=False)

    # For a membership or a class.
    rate: Mapped[str] = mapped_column(default="", server_default="")  # as the list writes it
    price: Mapped[Decimal | None] = mapped_column(Cents, default=None)  # without options or promotion code
    is_activity: Mapped[bool] = mapped_column(default=False, server_default=false())
    # The user said that this rate is no deposit.
    is_full_price: Mapped[bool] = mapped_column(default=False, server_default=false())
    # The member is in this season only through orders.
    has_enrolled: Mapped[bool] = mapped_column(default=False, server_default=false())

    receivable_id: Mapped[int | None] = mapped_column(ForeignKey("receivable.id"), index=True, default=None)
    ticket: Mapped[str] = mapped_column(default="", server_default="")

    @property
    def is_gift(self) -> bool:
        return self.year is None and self.receivable_id is None

    @property
    def has_class(self) -> bool:
        """Return whether the item is a class, or a membership with options."""
        return self.is_activity or (self.price is not None and self.amount > self.price)


class OrderRefund(Record):
    """Store that the list of payments calls an instalment refunded, since an older list of members may come later."""

    __tablename__ = "order_refund"

    reference: Mapped[str]
    paid_on: Mapped[date]
    amount: Mapped[Decimal] = mapped_column(Cents)
    is_recorded: Mapped[bool] = mapped_column(default=False)


class OrderList(Record):
    """Store which online orders an imported list showed as valid, since none of them was refunded before that day.

    A list of members has the starting ``year`` of its season, and the user's answer if she gave one.
    """

    __tablename__ = "order_list"

    exported_on: Mapped[date]
    valid_references: Mapped[list[str]] = mapped_column(Json)
    year: Mapped[int | None] = mapped_column(default=None)
    has_instalments: Mapped[bool | None] = mapped_column(default=None)


PERSONAL_DATA_SPECS = (
    PersonalDataSpec(
        OrderItem,
        N_("Online orders"),
        (
            kept_column(OrderItem.ordered_on, N_("Day")),
            kept_column(OrderItem.reference, N_("Reference")),  # or the next list would bring its money again
            kept_column(OrderItem.amount, N_("Sum")),
            kept_column(OrderItem.rate, N_("Rate")),
            kept_column(OrderItem.ticket, N_("Ticket")),
        ),
        whose=(OrderItem.party_id,),
    ),
    PersonalDataSpec(
        Instalment,
        N_("Instalments"),
        (
            kept_column(Instalment.due_on, N_("Day")),
            kept_column(Receivable.reference, N_("Reference")),
            kept_column(Instalment.amount, N_("Sum")),
        ),
        whose=(Instalment.due_id,),
    ),
    PersonalDataSpec(
        DueRise,
        N_("Increases of dues"),
        (
            kept_column(DueRise.due_on, N_("Due date")),
            kept_column(Receivable.reference, N_("Reference")),
            kept_column(DueRise.amount, N_("Sum")),
        ),
        whose=(DueRise.due_id,),
    ),
    PersonalDataSpec(
        Enrolment,
        N_("Enrolments"),
        (
            kept_column(Enrolment.year, N_("Year")),
            kept_column(Enrolment.enrolled_on, N_("Date")),
            kept_column(Enrolment.category_id, N_("Category")),
            kept_column(Enrolment.discount_percent, N_("Percentage")),
            kept_column(Enrolment.discount_amount, N_("Discount")),
            erased_column(Enrolment.discount_reason, N_("Reason")),
            kept_column(Enrolment.family_reduction, N_("Family discount")),
        ),
        whose=(Enrolment.party_id,),
    ),
    PersonalDataSpec(
        EnrolmentActivity,
        N_("Activities by season"),
        (
            kept_column(Enrolment.year, N_("Year")),
            kept_column(EnrolmentActivity.activity_id, N_("Activity")),
            kept_column(EnrolmentActivity.amount, N_("Sum")),
        ),
        whose=(EnrolmentActivity.enrolment_id,),
    ),
    PersonalDataSpec(
        ActivityChange,
        N_("Stopped or changed activities"),
        (kept_column(ActivityChange.changed_on, N_("Date")), kept_column(ActivityChange.activity_id, N_("Activity"))),
        whose=(ActivityChange.enrolment_id,),
    ),
    PersonalDataSpec(
        StoredShare,
        N_("Breakdown of dues"),
        (
            kept_column(StoredShare.activity_id, N_("Activity")),
            kept_column(StoredShare.amount, N_("Sum")),
        ),
        whose=(StoredShare.party_id,),
    ),
    PersonalDataSpec(
        WaitingPupil,
        N_("Waiting lists"),
        (kept_column(WaitingPupil.activity_id, N_("Activity")), kept_column(WaitingPupil.since, N_("Date"))),
        whose=(WaitingPupil.party_id,),
        delete_on_erasure=True,
    ),
    *ownerless_tables(N_("Activities"), ClassSchedule, ClassSlot, ActivitySuccession),
    *ownerless_tables(N_("Dues"), Scale, ScaleLine, ScaleReduction, ActivityPrice, Campaign, OrderList, OrderRefund),
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS, order=50)
