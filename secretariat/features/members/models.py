"""Define the database tables of members: parties, memberships and contacts."""

import enum
from datetime import date
from decimal import Decimal
from typing import Any, TypedDict

from sqlalchemy import ForeignKey, Index, Text, UniqueConstraint, false, text
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.core.roles import Permission
from secretariat.db.column_types import Cents, EnumType, Json, LargeInteger, NameKeyType, NormalizedString
from secretariat.db.model_base import FREE_FIELDS, Record
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.extra_fields import ExtraKind, PaperAudience, PaperValidity, SheetUse
from secretariat.features.members.rules.members import AddressKind, Channel, ContactRoleKind, PartyKind, State
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.features.members.season_rows import SeasonChoice

_IS_PERSON = text("kind = 'person'")
_HAS_PARENT = text("parent_id IS NOT NULL")


class OnMerge(enum.Enum):
    """List the ways a merge treats a row that refers to the absorbed record."""

    FOLLOWS = enum.auto()  # moves to the kept record, unless a unique constraint shows that it has the same already
    UNTIL_HELD = enum.auto()  # likewise, while its meeting is neither held nor signed
    OWN_RULE = enum.auto()  # a step of the merge decides
    STAYS = enum.auto()  # goes on referring to the absorbed record


# Each foreign key to a party, membership or contact needs one of these as its column ``info``.
# See docs/design/members.md#merging.
FOLLOWS_MERGE: dict[str, object] = {"on_merge": OnMerge.FOLLOWS}
MERGED_BY_OWN_RULE: dict[str, object] = {"on_merge": OnMerge.OWN_RULE}
STAYS_ON_MERGE: dict[str, object] = {"on_merge": OnMerge.STAYS}
DELETE_WITH_PARTY = FOLLOWS_MERGE | {"goes_with_party": True}
"""Column ``info`` that marks another feature's rows for deletion together with the party they reference."""


class FormerVotingRight(TypedDict):
    """Hold the right to vote that a category gave before ``changed_on``, an ISO date."""

    changed_on: str
    is_voting: bool
    votes: int


class Category(Record):
    """Store a member category. Its dues come from the scale and its voting right from the statutes."""

    __tablename__ = "category"
    __extra__ = (UniqueConstraint("name"),)

    name: Mapped[str]
    position: Mapped[int] = mapped_column(default=0)
    is_voting: Mapped[bool] = mapped_column(default=True)
    is_honorary: Mapped[bool] = mapped_column(default=False)
    votes: Mapped[int] = mapped_column(default=1)
    # Its dues are owed once by a household.
    is_per_household: Mapped[bool] = mapped_column(default=False, server_default=false())
    former_votes: Mapped[list[FormerVotingRight] | None] = mapped_column(Json, default=None)  # oldest first

    def get_voting_right(self, day: date) -> tuple[bool, int]:
        """Return ``(is_voting, votes)`` as they were on a day."""
        for former in self.former_votes or ():
            if day < date.fromisoformat(former["changed_on"]):
                return former["is_voting"], former["votes"]
        return self.is_voting, self.votes


class College(Record):
    """Store a college of voters. ``weight`` is its exact share of the result (« 3/5 ») or empty (AG-28)."""

    __tablename__ = "college"
    __permission__ = Permission.SECRETARIAT
    __extra__ = (UniqueConstraint("name"),)

    name: Mapped[str]
    position: Mapped[int] = mapped_column(default=0)
    weight: Mapped[str] = mapped_column(default="", server_default="")


class CustomField(Record):
    """Define a custom member field. Its values are stored in ``Party.extra`` under its name."""

    __tablename__ = "custom_field"
    __extra__ = (UniqueConstraint("name"),)

    name: Mapped[str]
    kind: Mapped[ExtraKind] = mapped_column(EnumType(ExtraKind), default=ExtraKind.TEXT)
    choices: Mapped[list[str]] = mapped_column(Json, default=list)
    position: Mapped[int] = mapped_column(default=0)
    validity: Mapped[PaperValidity | None] = mapped_column(EnumType(PaperValidity), default=None)
    validity_years: Mapped[int | None] = mapped_column(default=None)
    audience: Mapped[PaperAudience | None] = mapped_column(EnumType(PaperAudience), default=None)
    sheet_use: Mapped[SheetUse | None] = mapped_column(EnumType(SheetUse), default=None)  # None leaves it out


class Party(Record):
    """Store an organisation or a person, with its main address."""

    __tablename__ = "party"
    # Partial indexes: only persons are looked up by e-mail, and only group members by parent. ``create_schema`` does
    # the same on a server; declaring that here would import the server dialect at every start.
    __extra__ = (
        Index("ix_party_email", "email", sqlite_where=_IS_PERSON),
        Index("ix_party_parent_id", "parent_id", sqlite_where=_HAS_PARENT),
    )

    kind: Mapped[PartyKind] = mapped_column(EnumType(PartyKind), default=PartyKind.ORGANISATION)
    name: Mapped[str]
    sort_key: Mapped[str] = mapped_column(NormalizedString)
    folded_name: Mapped[str] = mapped_column(NameKeyType)
    short_name: Mapped[str] = mapped_column(default="")
    legal_form: Mapped[str] = mapped_column(default="")
    civility: Mapped[str] = mapped_column(default="")
    first_name: Mapped[str] = mapped_column(default="")
    last_name: Mapped[str] = mapped_column(default="")
    siret: Mapped[str] = mapped_column(default="")
    ridet: Mapped[str] = mapped_column(default="")
    vat_number: Mapped[str] = mapped_column(default="")
    ape: Mapped[str] = mapped_column(default="")
    ape_version: Mapped[str] = mapped_column(default="")
    founded_on: Mapped[date | None] = mapped_column(default=None)
    born_on: Mapped[date | None] = mapped_column(default=None)
    profession: Mapped[str] = mapped_column(default="", server_default="")
    nationality: Mapped[str] = mapped_column(default="", server_default="")
    turnover_bracket: Mapped[str] = mapped_column(default="")
    email: Mapped[str] = mapped_column(default="")
    phone: Mapped[str] = mapped_column(default="")
    mobile: Mapped[str] = mapped_column(default="")
    website: Mapped[str] = mapped_column(default="")
    building: Mapped[str] = mapped_column(default="")
    street: Mapped[str] = mapped_column(default="")
    locality: Mapped[str] = mapped_column(default="")
    postcode: Mapped[str] = mapped_column(default="")
    city: Mapped[str] = mapped_column(default="")
    country: Mapped[str] = mapped_column(default="FR")
    departement: Mapped[str] = mapped_column(default="")
    is_departement_manual: Mapped[bool] = mapped_column(default=False)
    iban: Mapped[str] = mapped_column(default="")
    parent_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, info=FOLLOWS_MERGE)
    channel: Mapped[Channel] = mapped_column(EnumType(Channel), default=Channel.EMAIL)
    notes: Mapped[str] = mapped_column(Text, default="")
    extra: Mapped[dict[str, Any]] = mapped_column(Json, default=dict, info=FREE_FIELDS)
    is_archived: Mapped[bool] = mapped_column(default=False)
    archived_on: Mapped[date | None] = mapped_column(default=None)  # counts only while it is archived
    # Only for a contact who is not, or no longer, a member: a member's death is a state of the membership.
    is_deceased: Mapped[bool] = mapped_column(default=False, server_default=false())


class Household(Record):
    """Store a household: two or more persons who get one letter and may share one rate."""

    __tablename__ = "household"


class HouseholdMember(Record):
    """Place a person, member or not, in a household."""

    __tablename__ = "household_member"
    __extra__ = (UniqueConstraint("party_id"),)

    household_id: Mapped[int] = mapped_column(ForeignKey("household.id"), index=True)
    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), info=DELETE_WITH_PARTY)


class Guardianship(Record):
    """Link a minor to the legal guardian, who need not be a member. It has no effect once the minor is an adult."""

    __tablename__ = "guardianship"
    __extra__ = (UniqueConstraint("minor_id"),)

    minor_id: Mapped[int] = mapped_column(ForeignKey("party.id"), info=DELETE_WITH_PARTY)
    guardian_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)


class PartyAddress(Record):
    """Store a postal or billing address that differs from the main address."""

    __tablename__ = "party_address"
    __extra__ = (UniqueConstraint("party_id", "kind"),)

    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), info=FOLLOWS_MERGE)
    kind: Mapped[AddressKind] = mapped_column(EnumType(AddressKind))
    name: Mapped[str] = mapped_column(default="")
    attention: Mapped[str] = mapped_column(default="")
    building: Mapped[str] = mapped_column(default="")
    street: Mapped[str] = mapped_column(default="")
    locality: Mapped[str] = mapped_column(default="")
    postcode: Mapped[str] = mapped_column(default="")
    city: Mapped[str] = mapped_column(default="")
    country: Mapped[str] = mapped_column(default="FR")


class SizeColumns:
    """The columns of an organisation's size on a date, in one measure. The latest figure applies."""

    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), info=FOLLOWS_MERGE)
    counted_on: Mapped[date]
    count: Mapped[int]


class Headcount(SizeColumns, Record):
    """A number of jobs."""

    __tablename__ = "headcount"
    __extra__ = (UniqueConstraint("party_id", "counted_on"),)


class Turnover(SizeColumns, Record):
    """The last yearly turnover that is known on a date, in whole euros or francs."""

    __tablename__ = "turnover"
    __extra__ = (UniqueConstraint("party_id", "counted_on"),)

    count: Mapped[int] = mapped_column(LargeInteger)


DatedSize = Headcount | Turnover
SIZE_MODELS: dict[SizeMeasure, type[DatedSize]] = {SizeMeasure.HEADCOUNT: Headcount, SizeMeasure.TURNOVER: Turnover}


class Membership(Record):
    """Store one period of a party's membership in a category. A returning member gets a new period."""

    __tablename__ = "membership"
    __label__ = N_("Members")
    __details__ = "'', t.number, party.name"
    __number_label__ = N_("Member number {number}")
    __extra__ = (Index("ix_membership_number", "number"),)

    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=STAYS_ON_MERGE)
    number: Mapped[str] = mapped_column(default="")
    category_id: Mapped[int] = mapped_column(ForeignKey("category.id"))
    college_id: Mapped[int | None] = mapped_column(ForeignKey("college.id"), default=None)
    joined_on: Mapped[date | None] = mapped_column(default=None)
    left_on: Mapped[date | None] = mapped_column(default=None)
    admitted_by: Mapped[str] = mapped_column(default="")
    admitted_on: Mapped[date | None] = mapped_column(default=None)
    state: Mapped[State] = mapped_column(EnumType(State), default=State.ACTIVE)
    state_since: Mapped[date | None] = mapped_column(default=None)


class MembershipState(Record):
    """Store one state change of a membership, with its date, deciding committee and reason."""

    __tablename__ = "membership_state"

    membership_id: Mapped[int] = mapped_column(ForeignKey("membership.id"), index=True, info=STAYS_ON_MERGE)
    state: Mapped[State] = mapped_column(EnumType(State))
    since: Mapped[date]
    decided_by: Mapped[str] = mapped_column(default="")
    reason: Mapped[str] = mapped_column(default="")


class FormerChoice(Record):
    """Store what a record, or its enrolment for the season that starts in ``year``, held before ``changed_on``.

    ``year`` is None for the record itself. Only the party is a foreign key, so that this history never prevents a
    deletion.
    """

    __tablename__ = "former_choice"
    __is_derived__ = True
    __caused_by__ = (Membership,)

    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=DELETE_WITH_PARTY)
    membership_id: Mapped[int]
    category_id: Mapped[int]
    year: Mapped[int | None]
    activity_ids: Mapped[list[int]] = mapped_column(Json, default=list)
    discount_percent: Mapped[int | None]
    discount_amount: Mapped[Decimal | None] = mapped_column(Cents)
    discount_reason: Mapped[str] = mapped_column(default="")
    discount_year: Mapped[int | None]
    changed_on: Mapped[date]

    @property
    def choice(self) -> SeasonChoice:
        discount = None
        if self.discount_percent is not None or self.discount_amount is not None:
            discount = Discount(
                percent=self.discount_percent,
                amount=self.discount_amount,
                reason=self.discount_reason,
                year=self.discount_year,
            )
        return SeasonChoice(self.category_id, frozenset(self.activity_ids), discount)

    @choice.setter
    def choice(self, choice: SeasonChoice) -> None:
        discount = choice.discount or Discount()
        self.category_id = choice.category_id
        self.activity_ids = sorted(choice.activity_ids)
        self.discount_percent = discount.percent
        self.discount_amount = discount.amount
        self.discount_reason = discount.reason
        self.discount_year = discount.year


class Activity(Record):
    """Store something that members take besides their rate. The dues feature prices it.

    It is a class, unless it is a supplement such as a licence, which stays out of cards, lists and figures of classes.
    """

    __tablename__ = "activity"
    __extra__ = (UniqueConstraint("name"),)

    name: Mapped[str]
    position: Mapped[int] = mapped_column(default=0)
    is_supplement: Mapped[bool] = mapped_column(default=False, server_default=false())


class MemberActivity(Record):
    """Store an activity with which a member's next enrolment starts."""

    __tablename__ = "member_activity"
    __extra__ = (UniqueConstraint("party_id", "activity_id"),)

    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), info=DELETE_WITH_PARTY)
    activity_id: Mapped[int] = mapped_column(ForeignKey("activity.id"), index=True)


class MemberDiscount(Record):
    """Store the discount with which a member's next enrolment starts; the columns are those of ``Discount``."""

    __tablename__ = "member_discount"
    __extra__ = (UniqueConstraint("party_id"),)

    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), info=DELETE_WITH_PARTY)
    percent: Mapped[int | None] = mapped_column(default=None)
    amount: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    reason: Mapped[str] = mapped_column(default="")
    year: Mapped[int | None] = mapped_column(default=None)  # the starting year of its only season; None for all
    # An imported amount gave it that season. Nobody said whether it lasts.
    is_from_list: Mapped[bool] = mapped_column(default=False, server_default=false())


class MemberPhoto(Record):
    """Store a member's photograph, as the digest of an attachment.

    A new photograph gets a new row, because erasure finds the former ones among the journal's deleted rows.
    """

    __tablename__ = "member_photo"
    __extra__ = (UniqueConstraint("party_id"),)

    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), info=DELETE_WITH_PARTY)
    digest: Mapped[str]
    added_on: Mapped[date]


class CompetenceDomain(Record):
    """Store a domain of competence, used as a tag."""

    __tablename__ = "competence_domain"
    __extra__ = (UniqueConstraint("name"),)

    name: Mapped[str]
    folded_name: Mapped[str] = mapped_column(NormalizedString)


class PartyDomain(Record):
    """Tag a party with a domain of competence."""

    __tablename__ = "party_domain"
    __extra__ = (UniqueConstraint("party_id", "domain_id"),)

    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), info=FOLLOWS_MERGE)
    domain_id: Mapped[int] = mapped_column(ForeignKey("competence_domain.id"), index=True)


class Contact(Record):
    """Link a person to an organisation, with the function held there. A person may have several links."""

    __tablename__ = "contact"
    __extra__ = (Index("ix_contact_organisation", "organisation_id"), Index("ix_contact_person", "person_id"))

    organisation_id: Mapped[int] = mapped_column(ForeignKey("party.id"), info=FOLLOWS_MERGE)
    person_id: Mapped[int] = mapped_column(ForeignKey("party.id"), info=FOLLOWS_MERGE)
    function: Mapped[str] = mapped_column(default="")
    email: Mapped[str] = mapped_column(default="")
    phone: Mapped[str] = mapped_column(default="")
    position: Mapped[int] = mapped_column(default=0)
    since: Mapped[date | None] = mapped_column(default=None)
    until: Mapped[date | None] = mapped_column(default=None)


class ContactRole(Record):
    """Store a role of a contact and the period in which it is held."""

    __tablename__ = "contact_role"

    contact_id: Mapped[int] = mapped_column(ForeignKey("contact.id"), index=True, info=MERGED_BY_OWN_RULE)
    role: Mapped[ContactRoleKind] = mapped_column(EnumType(ContactRoleKind))
    since: Mapped[date | None] = mapped_column(default=None)
    until: Mapped[date | None] = mapped_column(default=None)


class Consent(Record):
    """Store a consent given or withdrawn by a person, with its purpose and text (GDPR-1)."""

    __tablename__ = "consent"

    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)
    purpose: Mapped[str]
    wording: Mapped[str] = mapped_column(Text, default="")
    given_on: Mapped[date]
    withdrawn_on: Mapped[date | None] = mapped_column(default=None)
    # ``given_on`` is only the day on which it was recorded.
    is_undated: Mapped[bool] = mapped_column(default=False, server_default=false())


class PartyName(Record):
    """Store a former name of a party or of a record merged into it, used ``until`` a date if known."""

    __tablename__ = "party_name"
    __is_derived__ = True

    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)
    name: Mapped[str]
    until: Mapped[date | None] = mapped_column(default=None)


class Erasure(Record):
    """Log an anonymisation without any erased data; the id is the number in the pseudonym.

    ``party_id`` is None for a person who had no record.
    """

    __tablename__ = "erasure"
    __permission__ = Permission.SECRETARIAT
    __side_effects__ = (Record,)

    party_id: Mapped[int | None] = mapped_column(default=None, index=True)
    erased_on: Mapped[date]
    erased_by: Mapped[str] = mapped_column(default="")


class PartyMerge(Record):
    """Record that a party was merged into another, until they are unmerged (docs/design/members.md#merging).

    The journal lists the moved rows. The absorbed row stays, archived, because sealed minutes and locked accounts
    reference it. ``within_id`` links a merge of two persons to the merge of their organisations that caused it.
    """

    __tablename__ = "party_merge"
    __permission__ = Permission.SECRETARIAT
    __side_effects__ = (Record,)
    __extra__ = (UniqueConstraint("absorbed_id"),)

    kept_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)
    absorbed_id: Mapped[int] = mapped_column(ForeignKey("party.id"), info=STAYS_ON_MERGE)
    merged_on: Mapped[date]
    within_id: Mapped[int | None] = mapped_column(ForeignKey("party_merge.id"), default=None)


class NonDuplicatePair(Record):
    """Store two similar parties that a user marked as distinct."""

    __tablename__ = "non_duplicate_pair"

    one_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)
    other_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)


class SavedList(Record):
    """Store a named member filter. The matching members are recomputed at each use."""

    __tablename__ = "saved_list"
    __extra__ = (UniqueConstraint("name"),)

    name: Mapped[str]
    criteria: Mapped[list[Any]] = mapped_column(Json, default=list)


class ImportMapping(Record):
    """Store the column mapping last used to import a kind of file, by the signature of its headers."""

    __tablename__ = "import_mapping"
    __extra__ = (UniqueConstraint("signature"),)

    signature: Mapped[str]
    fields: Mapped[dict[str, Any]] = mapped_column(Json)
    source_digest: Mapped[str] = mapped_column(default="")
