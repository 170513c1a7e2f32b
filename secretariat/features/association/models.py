"""Define the ORM models of the association, its statutes, templates and period locks."""

from datetime import date
from typing import Any

from sqlalchemy import String, Text, UniqueConstraint, false, true
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.core.member_kind import MemberKind
from secretariat.core.roles import Permission, Role
from secretariat.db.column_types import EnumType, Json, JsonOrNone
from secretariat.db.model_base import DERIVED, Record, build_permission_info
from secretariat.db.personal_data import (
    LegalRetention,
    PersonalDataSpec,
    kept_column,
    ownerless_tables,
    pseudonym_column,
)
from secretariat.db.pictures import SHOWS_PICTURES
from secretariat.features.association import FEATURE
from secretariat.features.association.rows import CardDesign, PaperLook
from secretariat.features.association.rules import MeetingKind, MembershipYearKind, Territory
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.hookspecs.people import PERSONAL_DATA
from secretariat.pdf.styles import ACCENT


class LookColumns:
    """The colour and the logo of papers. An issued paper copies the association's, and is printed again with them."""

    colour: Mapped[str] = mapped_column(default=ACCENT, server_default=ACCENT)
    logo_digest: Mapped[str | None] = mapped_column(default=None)

    @property
    def look(self) -> PaperLook:
        return PaperLook(colour=self.colour, logo_digest=self.logo_digest)

    def copy_look(self, source: "LookColumns") -> None:
        self.colour = source.colour
        self.logo_digest = source.logo_digest


class Association(LookColumns, Record):
    """Store the single association of a file (id 1)."""

    __tablename__ = "association"

    name: Mapped[str]
    short_name: Mapped[str] = mapped_column(default="")
    tagline: Mapped[str] = mapped_column(default="")
    purpose: Mapped[str] = mapped_column(Text, default="")
    street: Mapped[str] = mapped_column(default="")
    locality: Mapped[str] = mapped_column(default="")
    postcode: Mapped[str] = mapped_column(default="")
    city: Mapped[str] = mapped_column(default="")
    country: Mapped[str] = mapped_column(default="FR")
    rna: Mapped[str] = mapped_column(default="")
    siret: Mapped[str] = mapped_column(default="")
    ridet: Mapped[str] = mapped_column(default="")
    email: Mapped[str] = mapped_column(default="")
    phone: Mapped[str] = mapped_column(default="")
    website: Mapped[str] = mapped_column(default="")
    # Until the user chooses a colour, it follows the logo.
    is_colour_chosen: Mapped[bool] = mapped_column(default=False, server_default=false())
    territory: Mapped[Territory] = mapped_column(EnumType(Territory), default=Territory.METROPOLE)
    currency: Mapped[str] = mapped_column(default="EUR")
    time_zone: Mapped[str] = mapped_column(default="Europe/Paris")
    iban: Mapped[str] = mapped_column(default="", info=build_permission_info(Permission.MONEY))
    bic: Mapped[str] = mapped_column(default="", info=build_permission_info(Permission.MONEY))
    account_holder: Mapped[str] = mapped_column(
        default="", server_default="", info=build_permission_info(Permission.MONEY)
    )
    enrolment_url: Mapped[str] = mapped_column(
        default="", server_default="", info=build_permission_info(Permission.MONEY)
    )
    # The starting year of the season that the link's page is for; None if the page serves every season.
    enrolment_url_year: Mapped[int | None] = mapped_column(default=None, info=build_permission_info(Permission.MONEY))
    year_kind: Mapped[MembershipYearKind] = mapped_column(
        EnumType(MembershipYearKind), default=MembershipYearKind.CIVIL
    )
    year_start_month: Mapped[int] = mapped_column(default=1)
    # The first days of consecutive financial years, in ISO form. Empty while they are the seasons.
    # See docs/design/money.md#financial-years.
    financial_year_starts: Mapped[list[str]] = mapped_column(Json, default=list, server_default="[]")
    # The ``SigningOffice`` values whose holders sign unless somebody else is chosen.
    signing_offices: Mapped[list[str]] = mapped_column(
        Json,
        default=lambda: ["president"],
        server_default='["president"]',
        info=build_permission_info(Permission.COMMON),
    )
    card_key: Mapped[str] = mapped_column(default="")
    # The keys of the member fields that are printed on membership cards.
    card_fields: Mapped[list[str]] = mapped_column(Json, default=list, server_default="[]")
    card_design: Mapped[CardDesign] = mapped_column(
        EnumType(CardDesign), default=CardDesign.PLAIN, server_default="plain"
    )
    card_picture_digest: Mapped[str | None] = mapped_column(default=None)
    card_line: Mapped[str] = mapped_column(default="", server_default="")
    card_back_text: Mapped[str] = mapped_column(Text, default="", server_default="")
    card_has_code: Mapped[bool] = mapped_column(default=True, server_default=true())
    sheet_text: Mapped[str] = mapped_column(Text, default="", server_default="")  # printed on the enrolment sheet
    departements: Mapped[list[str]] = mapped_column(Json, default=list)
    is_demonstration: Mapped[bool] = mapped_column(default=False)
    window_side: Mapped[str] = mapped_column(default="right")
    reminder_after_days: Mapped[int] = mapped_column(default=15, server_default="15")
    reminder_every_days: Mapped[int] = mapped_column(default=30, server_default="30")
    reminder_count: Mapped[int] = mapped_column(default=3, server_default="3")
    late_pay_as_guests: Mapped[bool] = mapped_column(
        default=False, server_default=false(), info=build_permission_info(Permission.SECRETARIAT)
    )
    # Set by the upgrade of an earlier version's file, until the user has accepted or refused the proposed families.
    needs_family_review: Mapped[bool] = mapped_column(
        default=False, server_default=false(), info=build_permission_info(Permission.COMMON)
    )
    # The names of optional features.
    enabled_features: Mapped[list[str]] = mapped_column(
        Json, default=list, server_default="[]", info=build_permission_info(Permission.ADMINISTRATION)
    )
    member_kind: Mapped[MemberKind] = mapped_column(
        EnumType(MemberKind), default=MemberKind.BOTH, server_default="both"
    )
    # Members owe their rate without a call in the years from this date on. Set only in an association of persons.
    automatic_dues_from: Mapped[date | None] = mapped_column(default=None)
    # An ``AccountingBasis`` of the ledger feature; by default it follows the kind of members.
    accounting_basis: Mapped[str | None] = mapped_column(
        String(32), default=None, info=build_permission_info(Permission.MONEY)
    )
    # The ``Taxation`` of the ledger feature that was added to the first rates. It holds until a due is invoiced.
    dues_taxation: Mapped[str | None] = mapped_column(String(32), default=None)

    def set_financial_years(self, years: FinancialYears) -> None:
        """Store the financial years, or let them follow the seasons if they have the same dates."""
        seasons = FinancialYears.from_settings(self.year_kind, self.year_start_month, ())
        self.financial_year_starts = [] if years == seasons else years.format_starts()


class UserAccount(Record):
    """Store a person who works in the association's data; ``login`` is hers on a server.

    See docs/design/sharing.md#roles.
    """

    __tablename__ = "user_account"
    __permission__ = Permission.ADMINISTRATION

    name: Mapped[str]
    role: Mapped[Role] = mapped_column(EnumType(Role))
    login: Mapped[str] = mapped_column(default="")


class StatuteParameter(Record):
    """Store one statute rule for one kind of meeting, with its article and effective date.

    ``is_silent`` means that the statutes do not cover the rule from that date: the legal default applies instead of
    ``value``.
    """

    __tablename__ = "statute_parameter"
    __permission__ = Permission.SECRETARIAT
    __extra__ = (UniqueConstraint("meeting_kind", "name", "effective_on"),)

    meeting_kind: Mapped[MeetingKind] = mapped_column(EnumType(MeetingKind))
    name: Mapped[str] = mapped_column(info=DERIVED)
    value: Mapped[Any] = mapped_column(JsonOrNone)
    article: Mapped[str] = mapped_column(default="")
    effective_on: Mapped[date]
    is_silent: Mapped[bool] = mapped_column(default=False, server_default=false())


class StatuteText(Record):
    """Store the statutes PDF in force from a date."""

    __tablename__ = "statute_text"
    __permission__ = Permission.SECRETARIAT
    __extra__ = (UniqueConstraint("effective_on"),)

    effective_on: Mapped[date]
    file_name: Mapped[str]
    digest: Mapped[str]


class CustomisedTemplate(Record):
    """Store the customised body and subject of a letter template; an empty value means the default."""

    __tablename__ = "customised_template"
    __extra__ = (UniqueConstraint("name"),)

    name: Mapped[str]
    body: Mapped[str] = mapped_column(Text, info=SHOWS_PICTURES)
    subject: Mapped[str] = mapped_column(Text, default="", server_default="")


class PeriodLock(Record):
    """Lock the accounts up to and including the date ``until``. A lifted lock is kept, with the reason.

    ``basis`` is the accounting basis that the accountant's file of the locked dates keeps.
    """

    __tablename__ = "period_lock"
    __permission__ = Permission.MONEY

    until: Mapped[date]
    locked_on: Mapped[date]
    locked_by: Mapped[str]
    basis: Mapped[str] = mapped_column(String(32), default="accrual", server_default="accrual")
    unlocked_on: Mapped[date | None] = mapped_column(default=None)
    reason: Mapped[str] = mapped_column(default="")


PERSONAL_DATA_SPECS = (
    PersonalDataSpec(
        UserAccount,
        N_("Users"),
        (
            pseudonym_column(UserAccount.name, N_("Name")),
            kept_column(UserAccount.role, N_("Role")),
            kept_column(UserAccount.login),
        ),
        known_by=(UserAccount.name,),
    ),
    *ownerless_tables(N_("Statutes"), Association, StatuteParameter, law=LegalRetention.STATUTES),
    PersonalDataSpec(
        StatuteText,
        N_("Statutes"),
        law=LegalRetention.STATUTES,
        file=StatuteText.digest,
        file_named_by=(StatuteText.file_name,),
    ),
    PersonalDataSpec(PeriodLock, N_("Dues")),
    PersonalDataSpec(CustomisedTemplate, N_("Settings")),
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS, order=25)
