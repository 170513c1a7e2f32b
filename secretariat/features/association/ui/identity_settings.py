"""Edit the association's name, addresses, identifiers, bank details and membership year."""

from __future__ import annotations

from datetime import date
from functools import partial
from typing import TYPE_CHECKING, Any

from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.core import locale_formatting
from secretariat.core.email_validation import check_email
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.identifier_validation import check_bic, check_iban, check_ridet, check_rna, check_siret
from secretariat.core.member_kind import MemberKind
from secretariat.core.phone_validation import check_phone
from secretariat.core.postcode_lookup import check_postcode, departement_label, find_departement, list_departements
from secretariat.core.roles import Permission
from secretariat.core.routes import DeleteDemonstrationRoute
from secretariat.core.time_zones import FRENCH_ZONES
from secretariat.core.web_link_validation import check_web_link
from secretariat.features.association.commands import UpdateAssociation
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import (
    CURRENCY_LABELS,
    TERRITORY_LABELS,
    YEAR_KIND_LABELS,
    MembershipYearKind,
    Territory,
    compute_membership_period,
)
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_section import FormSection
from secretariat.ui.permissions import restrict
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.combo_field import ComboField, EnumField
from secretariat.ui.widgets.tags_edit import TagsEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget, make_field_validator
from secretariat.ui.widgets.value_edits import CountEdit

if TYPE_CHECKING:
    from secretariat.application import Application

_EVERY_SEASON = "all"


class IdentitySection(FormSection):
    """Edit the association's identity, validating each field during input."""

    permission = Permission.COMMON

    def __init__(self, context: UiContext) -> None:
        super().__init__(context, _("Association"), _("This information appears on letters, cards and minutes."))
        self._detail: AssociationDetail | None = None
        self.territory = EnumField(Territory, TERRITORY_LABELS)
        self.kind = EnumField(MembershipYearKind, YEAR_KIND_LABELS)
        self.month = ComboField([(month, locale_formatting.format_month_number(month)) for month in range(1, 13)])
        self.member_kind = ComboField([(kind, _(kind.label)) for kind in MemberKind])
        self.link_season = ComboField()

        self._add_identity_fields(self.form)
        self._add_address_fields(self.form)
        self._add_contact_fields(self.form)
        self._add_finance_fields(self.form)
        self._add_reminder_fields(self.form)
        self.form.finish()

        self.kind.activated.connect(lambda _index: self._update_month_field())
        self.territory.activated.connect(lambda _index: self._update_ridet_field())
        self.member_kind.activated.connect(lambda _index: self.form.validate("member_kind"))
        self._show_company_fields(None)
        self.record.setEnabled(False)

        self.delete_example = button(
            _("Delete the example data…"), "danger", icon="trash", on=lambda: context.go_to(DeleteDemonstrationRoute())
        )
        self.delete_example.hide()
        self.head.addWidget(self.delete_example)

    def _add_identity_fields(self, form: FormWidget) -> None:
        form.add_section(_("Identity"))
        form.add_text("name", _("Name of the association"), span=8, required=True)
        form.add_text("short_name", _("Short name"), span=4)
        form.add("member_kind", _("Your members are"), self.member_kind, 12, check=self._explain_member_kind)
        form.add("year_kind", _("Type of year"), self.kind, 8)
        form.add("year_start_month", _("The year starts in"), self.month, 4)
        form.add_text("tagline", _("Subtitle on letters"), span=12)
        purpose = QPlainTextEdit()
        purpose.setFixedHeight(64)
        form.add("purpose", _("Purpose, as in the statutes"), purpose, 12)

        form.add_text(
            "rna", _("RNA number"), span=4, check=make_field_validator(check_rna), help=_("W and nine digits")
        )
        form.add_text(
            "siret", _("SIRET"), span=4, check=make_field_validator(check_siret, locale_formatting.format_siret)
        )
        form.add_text(
            "ridet", _("RIDET"), span=4, check=make_field_validator(check_ridet, locale_formatting.format_ridet)
        )

    def _add_address_fields(self, form: FormWidget) -> None:
        form.add_section(_("Address of the association"))
        form.add("territory", _("Territory"), self.territory, 6)
        form.add("time_zone", _("Time zone"), ComboField([(zone, zone.replace("_", " ")) for zone in FRENCH_ZONES]), 6)
        form.add_text("street", _("Street"), span=6)
        form.add_text("locality", _("Hamlet or post box"), span=6)
        form.add_text("postcode", _("Postcode"), span=3, check=self._check_postcode)
        form.add_text("city", _("Town"), span=9)
        tags = TagsEdit(suggestions=list_departements(), name=_("Départements"))
        form.add(
            "departements",
            _("Départements that you cover"),
            tags,
            12,
            help=_("Enter their numbers, for example 16 and 79."),
        )

    def _add_contact_fields(self, form: FormWidget) -> None:
        form.add_section(_("Contact"))
        form.add_text("email", _("E-mail"), span=6, check=make_field_validator(check_email))
        form.add_text("phone", _("Phone"), span=6, check=self._check_phone)
        form.add_text("website", _("Site"), span=12)

    def _add_finance_fields(self, form: FormWidget) -> None:
        form.add_section(_("Bank"))
        iban = QLineEdit()
        bic = QLineEdit()
        holder = QLineEdit()
        form.add("iban", _("IBAN"), iban, 8, check=make_field_validator(check_iban, locale_formatting.format_iban))
        form.add("bic", _("BIC"), bic, 4, check=make_field_validator(check_bic))
        form.add(
            "account_holder",
            _("Name of the account holder"),
            holder,
            12,
            help=_("Copy the name on your bank details if it differs from the association’s name."),
        )

        link = QLineEdit()
        form.add(
            "enrolment_url",
            _("Enrolment or payment link"),
            link,
            8,
            check=make_field_validator(check_web_link),
            help=_("Optional. It appears in renewals, calls and reminders of dues, with a QR code on paper."),
        )
        form.add("enrolment_url_year", _("Valid for"), self.link_season, 4)
        # Another page is seldom for the same season.
        link.textEdited.connect(lambda _text: self.link_season.set_value(None))
        restrict(Permission.MONEY, iban, bic, holder, link, self.link_season)

        form.add(
            "currency",
            _("Currency"),
            ComboField([(code, _(name)) for code, name in CURRENCY_LABELS]),
            4,
            help=_("It cannot change once amounts are recorded."),
        )

    def _add_reminder_fields(self, form: FormWidget) -> None:
        form.add_section(_("Reminders of dues"))
        days_error = N_("Type a number of days, for example 30.")
        form.add("reminder_after_days", _("First reminder after"), CountEdit(days_error), 4, help=_("days overdue"))
        form.add("reminder_every_days", _("Then every"), CountEdit(days_error), 4, help=_("days, 15 at least"))
        counts = [(count, ngettext("{count} reminder", "{count} reminders", count)) for count in (1, 2, 3)]
        form.add("reminder_count", _("Formal notice after"), ComboField(counts), 4)

    def load(self) -> None:
        self.run_query(lambda app: app.association.detail(), self._show)

    def _show(self, detail: AssociationDetail) -> None:
        # A change of season that the user gave up leaves a saved form that differs from the settings.
        is_given_up = bool(self.form.build_draft()) and self.context.drafts.get(self.draft_name()) is None
        if detail == self._detail and not is_given_up:
            return

        self._detail = detail
        self.delete_example.setVisible(detail.is_demonstration and self.app.store.file is not None)
        self.link_season.set_options(self._list_link_seasons(detail))
        self.fill(
            {key: getattr(detail, key) for key in self.form.fields}
            | {
                "enrolment_url_year": (detail.enrolment_url_year or _EVERY_SEASON) if detail.enrolment_url else None,
                "siret": locale_formatting.format_siret(detail.siret) if detail.siret else "",
                "iban": locale_formatting.format_iban(detail.iban) if detail.iban else "",
                "phone": locale_formatting.format_phone(detail.phone) if detail.phone else "",
            }
        )

        self.record.setEnabled(True)
        self._update_month_field()
        self._update_ridet_field()
        self._show_company_fields(detail)

    def _list_link_seasons(self, detail: AssociationDetail) -> list[tuple[int | str | None, str]]:
        """List the seasons that the link may be for: the running one, the next and its own."""
        find_season = partial(compute_membership_period, detail.year_kind, detail.year_start_month)
        running = find_season(self.context.today()).year
        years = sorted({running, running + 1, detail.enrolment_url_year or running})
        seasons = [(year, find_season(date(year, 12, 31)).label) for year in years]
        return [(None, ""), *seasons, (_EVERY_SEASON, _("Every year"))]

    def _show_company_fields(self, detail: AssociationDetail | None) -> None:
        """Hide from a club the fields that it has not filled, unless its grants or invoices need its SIRET."""
        member_kind = detail.member_kind if detail else self.context.member_kind
        is_club = not member_kind.has_organisations
        needs_siret = not self.context.features.isdisjoint(("grants", "invoices"))
        has_siret = detail is not None and bool(detail.siret)
        self.form.fields["siret"].setVisible(not is_club or needs_siret or has_siret)

        has_provinces = detail is not None and detail.territory is Territory.CALEDONIE
        has_departements = detail is not None and bool(detail.departements)
        self.form.fields["departements"].setVisible(has_departements or not (is_club or has_provinces))

    def _explain_member_kind(self, kind: MemberKind) -> tuple[str, str] | None:
        """Say how the chosen kind of members changes the dues, if it does."""
        if self._detail is None or kind.has_organisations == self._detail.member_kind.has_organisations:
            return None
        if kind.has_organisations:
            return "warning", _("Members will owe new dues only once you have requested them. Existing dues are kept.")
        return "warning", _(
            "From this year on, each member will owe their rate without a request. Past years do not change."
        )

    def build_command(self, values: dict[str, Any]) -> UpdateAssociation:
        """Build the update, resetting the start month to January unless the year kind is fixed."""
        assert self._detail is not None
        if values["year_kind"] is not MembershipYearKind.FIXED:
            values["year_start_month"] = 1
        if values["enrolment_url"] and values["enrolment_url_year"] is None:
            raise ValidationError({"enrolment_url_year": UserError(N_("Choose the year that this link is for."))})
        if values["enrolment_url_year"] == _EVERY_SEASON:
            values["enrolment_url_year"] = None
        return UpdateAssociation(version=self._detail.version, **values)

    def execute_command(self, app: Application, command: UpdateAssociation) -> None:
        app.association.update_association(command)

    def _update_month_field(self) -> None:
        self.month.setEnabled(self.kind.value() is MembershipYearKind.FIXED)

    def _update_ridet_field(self) -> None:
        is_caledonian = self.territory.value() is Territory.CALEDONIE
        self.form.fields["ridet"].setVisible(is_caledonian)

    def _check_postcode(self, text: str) -> tuple[str, str] | None:
        territory = self.territory.value().value
        check = make_field_validator(
            lambda typed: find_departement(check_postcode(typed, territory)), departement_label
        )
        return check(text)

    def _check_phone(self, text: str) -> tuple[str, str] | None:
        territory = self.territory.value().value
        postcode = str(self.form.value("postcode"))
        check = make_field_validator(
            lambda typed: check_phone(typed, territory, postcode), locale_formatting.format_phone
        )
        return check(text)
