"""Generate the PDF documents of a grant dossier. The two forms list answers in Cerfa order."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from io import BytesIO
from itertools import groupby

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import join_details
from secretariat.core.money import EUR
from secretariat.features.association.letterhead_data import build_letterhead, format_registered_address
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.committees.rows import OfficerRow
from secretariat.features.grants import text as grants_text
from secretariat.features.grants.queries.dossier_readiness import get_dossier_form_number
from secretariat.features.grants.rows import GrantDossier, sum_optional_amounts
from secretariat.features.grants.rules import (
    QUESTIONS,
    ZERO,
    AidType,
    GrantDocumentKind,
    GrantStepKind,
    build_variance_key,
    parse_full_time_equivalent,
    ratio,
    whole_percent,
)
from secretariat.pdf.sectioned_summary import SectionedSummaryContent, SummarySection, write_summary
from secretariat.pdf.table_layout import Align, PdfColumn

_BLANK = "…" * 12
_BLANK_AMOUNT = "…" * 3
_HEADING_LENGTH = 2  # the forms group accounts by their first digits
_SALES_HEADING = 70
_GRANTS_HEADING = 74


class DossierPdfWriter:
    """Render the documents of one grant dossier as PDF bytes."""

    def __init__(
        self,
        dossier: GrantDossier,
        association: AssociationDetail,
        logo: bytes | None,
        officers: Sequence[OfficerRow],
        member_count: int,
    ) -> None:
        self._dossier = dossier
        self._detail = dossier.detail
        self._row = dossier.detail.row
        self._association = association
        self._officers = officers
        self._member_count = member_count
        self._letterhead = build_letterhead(association, logo)

    def render_document(self, document: GrantDocumentKind, title: str) -> bytes:
        """Render a generated document as PDF: form, narrative, officers, bank details or power to sign."""
        if document is GrantDocumentKind.FORM:
            is_request = self._dossier.step is GrantStepKind.REQUEST
            note = _(
                "These answers follow cerfa form {number}. Copy them into the form or the funder’s website.",
                number=get_dossier_form_number(self._detail, self._dossier.step),
            )
            parts = self._build_application_parts() if is_request else self._build_financial_report_parts()
            return self._render_pdf(title, parts, self._subtitle, note)

        if document is GrantDocumentKind.STORY:
            return self._render_pdf(title, self._build_narrative_parts(), self._subtitle)

        build_parts = {
            GrantDocumentKind.OFFICERS: self._build_officer_parts,
            GrantDocumentKind.BANK: self._build_bank_parts,
            GrantDocumentKind.POWER: self._build_power_to_sign_parts,
        }[document]
        return self._render_pdf(
            title, build_parts(), _("As of {day}", day=locale_formatting.format_date(self._row.today))
        )

    def render_checklist(self, lines: Sequence[str]) -> bytes:
        """Render the PDF page that lists the items still to supply."""
        part = SummarySection(title=_("Remove this page before sending"), prose=tuple(lines))
        return self._render_pdf(_("Still to provide"), (part,), self._subtitle)

    @property
    def _subtitle(self) -> str:
        return f"{self._row.title} · {grants_text.format_grant_subtitle(self._row)}"

    def _render_pdf(self, title: str, parts: Sequence[SummarySection], *notes: str) -> bytes:
        buffer = BytesIO()
        write_summary(
            buffer, SectionedSummaryContent(letterhead=self._letterhead, title=title, notes=notes, parts=tuple(parts))
        )
        return buffer.getvalue()

    def _format_amount(self, amount: Decimal) -> str:
        return grants_text.format_grant_amount(amount, self._row.currency)

    def _build_answer_table(self, title: str, *rows: tuple[str, str], texts: tuple[str, ...] = ()) -> SummarySection:
        columns = (PdfColumn(title=pgettext("form", "Heading")), PdfColumn(title=pgettext("form", "Answer"), width=2.2))
        return SummarySection(
            title=title, columns=columns, rows=[(label, text or _BLANK) for label, text in rows], texts=texts
        )

    def _build_answer_rows(self, *keys: str) -> list[tuple[str, str]]:
        questions = {question.key: question for question in QUESTIONS[self._dossier.step]}
        rows = []
        for key in keys:
            text = self._detail.answers.get(key, "")
            if not text and not questions[key].is_needed:
                continue

            if key == "full_time":
                full_time_count = parse_full_time_equivalent(text)
                if full_time_count is not None:
                    text = locale_formatting.format_number(full_time_count)
            rows.append((_(questions[key].label), text))
        return rows

    def _build_identity_rows(self) -> list[tuple[str, str]]:
        association = self._association
        rows = [(_("Name"), association.name)]
        if association.ridet:
            rows.append(("RIDET", locale_formatting.format_ridet(association.ridet)))
        else:
            rows.append(("SIRET", locale_formatting.format_siret(association.siret)))
        if association.rna:
            rows.append(("RNA", association.rna))
        rows.append((_("Registered seat"), format_registered_address(association)))
        return rows

    def _build_signature_part(self, title: str, *texts: str, signer: str = "") -> SummarySection:
        signer = signer or self._detail.answers.get("signer") or self._dossier.representative
        room_to_sign = "\xa0\n\xa0\n\xa0"  # three blank lines
        rows = ((_("Signed by"), signer), (_("Place and date"), ""), (_("Signature"), room_to_sign))
        return self._build_answer_table(title, *rows, texts=texts)

    def _iter_statement_rows(self) -> Iterator[tuple[str, Decimal, Decimal]]:
        """Yield (label, planned, spent) by category, with a subtotal where a heading of the form has several."""
        for heading, group in groupby(self._detail.lines, lambda line: line.ledger_number[:_HEADING_LENGTH]):
            lines = list(group)
            yield from ((f"{heading} · {line.label}", line.planned, line.charged) for line in lines)
            if len(lines) > 1:
                planned = sum_optional_amounts(line.planned for line in lines)
                label = _("Subtotal of account {number}", number=heading)
                yield label, planned, sum_optional_amounts(line.charged for line in lines)

    def _build_income_part(self, cost: Decimal) -> SummarySection:
        """Build the income table. The cost that no funder covers counts as own resources.

        Contributions in kind are labelled by meaning, not by account number (NET-12, NET-23).
        """
        row = self._row
        is_request = self._dossier.step is GrantStepKind.REQUEST  # a report lists only funders who granted
        funding = [(row, row.funding)]
        funding += [(other, part) for other, part in self._detail.co_funding if is_request or other.granted]

        rows = []
        for grant, part in funding:
            heading = _SALES_HEADING if grant.aid is AidType.SERVICE else _GRANTS_HEADING
            rows.append((f"{heading} · {grant.funder}", part))
        rows.append((_("Own resources"), max(ZERO, cost - sum_optional_amounts(part for _name, part in rows))))
        if row.volunteering:
            rows.append((_("Volunteering, in kind"), row.volunteering))

        total_income = sum_optional_amounts(part for _name, part in rows)
        share = ratio(row.funding, total_income)
        note = _(
            "The grant of {amount} is {share} of total income.",
            amount=self._format_amount(row.funding),
            share=locale_formatting.NOTHING if share is None else locale_formatting.format_percent(share),
        )

        return SummarySection(
            title=_("Income of the action"),
            columns=(PdfColumn(title=_("Origin"), width=3), _build_right_aligned_column(_("Amount"))),
            rows=[(name, self._format_amount(part)) for name, part in (*rows, (_("Total"), total_income))],
            texts=(note,),
        )

    def _build_application_parts(self) -> list[SummarySection]:
        row = self._row
        detail = self._detail
        association = self._association
        contact_details = join_details(
            locale_formatting.format_phone(association.phone) if association.phone else "",
            association.email,
            association.website,
        )
        lines = [
            (label, self._format_amount(planned) if planned else _BLANK_AMOUNT)
            for label, planned, _spent in self._iter_statement_rows()
        ]

        return [
            self._build_answer_table(
                _("The application"),
                (_("Addressed to"), row.funder),
                (_("Financial years"), row.years),
                (_("Amount requested"), self._format_amount(row.asked)),
            ),
            self._build_answer_table(
                _("The association"),
                *self._build_identity_rows(),
                (_("Contact information"), contact_details),
                (_("Legal representative"), self._dossier.representative),
                *self._build_answer_rows("contact", "approvals", "network", "notice"),
            ),
            self._build_answer_table(
                _("Human resources"),
                (_("Number of members"), locale_formatting.format_number(self._member_count)),
                *self._build_answer_rows("volunteers", "staff", "full_time"),
            ),
            self._build_answer_table(
                _("The action"),
                (_("Title"), row.title),
                *self._build_answer_rows(
                    *(question.key for question in QUESTIONS[GrantStepKind.REQUEST] if not question.is_lasting)
                ),
            ),
            SummarySection(
                title=_("Costs of the action"),
                columns=(PdfColumn(title=_("Expense"), width=3), _build_right_aligned_column(_("Forecast"))),
                rows=[*lines, (_("Total"), self._format_amount(detail.planned))],
            ),
            self._build_income_part(detail.planned),
            self._build_signature_part(
                _("Attestations"),
                _(
                    "In the form, the signatory declares that the association subscribes to the republican commitment"
                    " contract (decree 2021-1947) and informs its members of it. The signatory also states the public"
                    " aid received over three years."
                ),
            ),
        ]

    def _build_financial_report_parts(self) -> list[SummarySection]:
        return [
            self._build_answer_table(_("The association"), *self._build_identity_rows()),
            self._build_answer_table(
                _("The action"),
                (_("Title"), self._row.title),
                (_("Work carried out"), self._dossier.story),
                *self._build_answer_rows("reached", "places", "results", "remarks"),
            ),
            self._build_actual_costs_part(),
            self._build_income_part(self._detail.actual_cost),
            self._build_allocation_part(),
            self._build_variance_part(),
            self._build_signature_part(_("Signature")),
        ]

    @property
    def _amount_width(self) -> float:
        return 1.1 if self._row.currency == EUR else 1.6  # amounts in francs run into millions

    def _build_expense_column(self) -> PdfColumn:
        return PdfColumn(title=_("Expense"), width=3.7 - self._amount_width)

    def _build_actual_costs_part(self) -> SummarySection:
        def format_cells(name: str, planned: Decimal, actual: Decimal) -> tuple[str, ...]:
            return (
                name,
                self._format_amount(planned),
                self._format_amount(actual),
                grants_text.format_whole_percent(whole_percent(actual, planned)),
                grants_text.format_budget_variance(planned, actual, self._row.currency),
            )

        rows = [format_cells(*line) for line in self._iter_statement_rows()]
        rows.append(format_cells(_("Total"), self._detail.planned, self._detail.actual_cost))

        columns = (
            self._build_expense_column(),
            _build_right_aligned_column(_("Forecast"), self._amount_width),
            _build_right_aligned_column(_("Actual spending"), self._amount_width),
            _build_right_aligned_column("%", 0.7),
            _build_right_aligned_column(_("Budget variance"), self._amount_width + 0.8),
        )
        return SummarySection(title=_("Costs of the action"), columns=columns, rows=rows)

    def _build_allocation_part(self) -> SummarySection:
        rows = []
        for cost in self._detail.costs:
            when = locale_formatting.format_short_date(cost.on) if cost.on else str(cost.year)
            shares = grants_text.format_shares(cost)
            rows.append((str(cost.number), f"{when} · {cost.label}", self._format_amount(cost.paid), shares))

        columns = (
            PdfColumn(title=_("No."), width=0.4),
            self._build_expense_column(),
            _build_right_aligned_column(_("Total paid"), self._amount_width),
            PdfColumn(title=_("Split between actions"), width=3.3),
        )
        return SummarySection(title=_("Allocation of expenses"), rows=rows, columns=columns)

    def _build_variance_part(self) -> SummarySection:
        rows = (
            (
                f"{line.label}\n{grants_text.format_budget_variance(line.planned, line.charged, self._row.currency)}",
                self._detail.answers.get(build_variance_key(line.id), ""),
            )
            for line in self._detail.lines_to_explain
        )
        return self._build_answer_table(_("Explanation of variances"), *rows)

    def _build_narrative_parts(self) -> list[SummarySection]:
        return [
            SummarySection(title=_("Work carried out"), prose=tuple(filter(None, self._dossier.story.splitlines()))),
            self._build_variance_part(),
        ]

    def _build_officer_parts(self) -> list[SummarySection]:
        """Build the list of officers, without the addresses and birth dates that a funder does not need."""
        columns = tuple(
            PdfColumn(title=title) for title in (_("Name"), _("Position in the association"), _("Organisation"))
        )
        rows = [
            (f"{officer.first_name} {officer.last_name}", ", ".join(officer.functions), officer.organisation)
            for officer in self._officers
        ]
        return [SummarySection(title=self._association.name, columns=columns, rows=rows)]

    def _build_bank_parts(self) -> list[SummarySection]:
        association = self._association
        rows = (
            (_("Account holder"), association.account_holder or association.name),
            ("IBAN", locale_formatting.format_iban(association.iban)),
            ("BIC", association.bic),
        )
        return [
            self._build_answer_table(
                association.name, *rows, texts=(_("These details are provided by the association, not by its bank."),)
            )
        ]

    def _build_power_to_sign_parts(self) -> list[SummarySection]:
        giver = self._dossier.representative or _BLANK
        row = self._row
        signer = self._detail.answers.get("signer", "")
        text = _(
            "{giver}, legal representative of {association}, authorises {signer} to sign the grant application "
            "“{title}” to {funder}.",
            giver=giver,
            association=self._association.name,
            signer=f"{signer}," if "," in signer else signer,
            title=row.title,
            funder=row.funder,
        )
        return [
            SummarySection(title=row.title, prose=(text,)),
            self._build_signature_part(_("Signature"), signer=giver),
        ]


def _build_right_aligned_column(title: str, width: float = 1.1) -> PdfColumn:
    return PdfColumn(title=title, width=width, align=Align.RIGHT)
