"""The papers of a dossier that the program writes. The two forms are its answers, in the order of the cerfa."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from io import BytesIO

from secretariat.association.printing import letterhead, seat_line
from secretariat.association.rows import AssociationSheet
from secretariat.base import formats
from secretariat.base.i18n import _, pgettext
from secretariat.base.money import EUR
from secretariat.bodies.rows import OfficerRow
from secretariat.documents.summary import Part, Summary, write_summary
from secretariat.documents.tables import Align, Column
from secretariat.subsidies import phrases
from secretariat.subsidies.reads.papers import form_of
from secretariat.subsidies.rows import CostRow, total
from secretariat.subsidies.rows.papers import Dossier
from secretariat.subsidies.rules import Aid, Nature, StepKind, figures
from secretariat.subsidies.rules.figures import ZERO
from secretariat.subsidies.rules.papers import GAP, QUESTIONS, Paper

_BLANK = "…" * 12


class Writer:
    """Writes the papers of one dossier, each as the bytes of a PDF."""

    def __init__(
        self,
        dossier: Dossier,
        association: AssociationSheet,
        logo: bytes | None,
        officers: Sequence[OfficerRow],
        member_count: int,
    ) -> None:
        self._dossier, self._sheet, self._row = dossier, dossier.sheet, dossier.sheet.row
        self._association, self._officers, self._member_count = association, officers, member_count
        self._head = letterhead(association, logo)

    def paper(self, paper: Paper, title: str) -> bytes:
        """One of those that have no file."""
        if paper is Paper.FORM:
            is_request = self._dossier.step is StepKind.REQUEST
            said = _(
                "Answers in the order of the form cerfa {number}, to carry over to it or to the funder’s site.",
                number=form_of(self._sheet, self._dossier.step),
            )
            return self._written(title, self._request() if is_request else self._account(), self._about, said)
        if paper is Paper.STORY:
            return self._written(title, self._story(), self._about)
        parts = {Paper.OFFICERS: self._in_charge, Paper.BANK: self._bank, Paper.POWER: self._power}[paper]
        return self._written(title, parts(), _("As of {day}", day=formats.date_text(self._row.today)))

    def left(self, lines: Sequence[str]) -> bytes:
        """The page of what is still to supply."""
        part = Part(title=_("Take this page off before sending"), prose=tuple(lines))
        return self._written(_("Still to supply"), (part,), self._about)

    @property
    def _about(self) -> str:
        return f"{self._row.title} · {phrases.second_line(self._row)}"

    def _written(self, title: str, parts: Sequence[Part], *notes: str) -> bytes:
        made = BytesIO()
        write_summary(made, Summary(letterhead=self._head, title=title, notes=notes, parts=tuple(parts)))
        return made.getvalue()

    def _sum(self, amount: Decimal) -> str:
        return phrases.sum_text(amount, self._row.currency)

    def _facts(self, title: str, *rows: tuple[str, str], texts: tuple[str, ...] = ()) -> Part:
        columns = (Column(title=pgettext("form", "Heading")), Column(title=pgettext("form", "Answer"), width=2.2))
        return Part(title=title, columns=columns, rows=[(label, text or _BLANK) for label, text in rows], texts=texts)

    def _answers(self, *keys: str) -> list[tuple[str, str]]:
        asked, rows = {each.key: each for each in QUESTIONS[self._dossier.step]}, []
        for key in keys:
            text = self._sheet.answers.get(key, "")
            counted = figures.full_time(text) if key == "full_time" else None
            if text or asked[key].is_needed:
                rows.append((_(asked[key].label), text if counted is None else formats.number(counted)))
        return rows

    def _identity(self) -> list[tuple[str, str]]:
        sheet = self._association
        number = ("RIDET", formats.ridet(sheet.ridet)) if sheet.ridet else ("SIRET", formats.siret(sheet.siret))
        return [
            (_("Name"), sheet.name),
            number,
            *[("RNA", sheet.rna)] * bool(sheet.rna),
            (_("Registered seat"), seat_line(sheet)),
        ]

    def _signature(self, title: str, *texts: str, signer: str = "") -> Part:
        signer = signer or self._sheet.answers.get("signer") or self._dossier.representative
        rows = ((_("Signed by"), signer), (_("Place and day"), ""), (_("Signature"), "\xa0\n\xa0\n\xa0"))
        return self._facts(title, *rows, texts=texts)

    def _line(self, cost: CostRow) -> str:
        account = _(cost.nature.label) if cost.nature is Nature.INDIRECT else cost.nature.value
        return f"{account} · {cost.label}" + f" ({cost.year})" * (self._row.year_from != self._row.year_to)

    def _by_account(self) -> list[CostRow]:
        return sorted(self._sheet.costs, key=lambda each: (list(Nature).index(each.nature), each.number))

    def _products(self, cost: Decimal) -> Part:
        """Who pays; what no funder covers is the association's own (NET-12, NET-23: in kind by its meaning)."""
        row, free = self._row, self._row.volunteering or ZERO
        is_request = self._dossier.step is StepKind.REQUEST  # a request names all who are asked, an account who gave
        payers = (
            (row, row.funding),
            *((each, part) for each, part in self._sheet.others if is_request or each.granted),
        )
        rows = [(f"{70 if each.aid is Aid.SERVICE else 74} · {each.funder}", part) for each, part in payers]
        rows.append((_("Own resources"), max(ZERO, cost - total(part for _name, part in rows))))
        rows += [(_("Volunteering, in kind"), free)] * bool(free)
        whole = total(part for _name, part in rows)
        share = figures.ratio(row.funding, whole)
        said = _(
            "The subsidy of {amount} is {share} of all products.",
            amount=self._sum(row.funding),
            share=formats.NOTHING if share is None else formats.percent(share),
        )
        return Part(
            title=_("Products of the action"),
            columns=(Column(title=_("Origin"), width=3), _right(_("Amount"))),
            rows=[(name, self._sum(part)) for name, part in (*rows, (_("Total"), whole))],
            texts=(said,),
        )

    def _request(self) -> list[Part]:
        row, sheet, association = self._row, self._sheet, self._association
        reached = " · ".join(
            filter(
                None,
                (formats.phone(association.phone) if association.phone else "", association.email, association.website),
            )
        )
        lines = [
            (self._line(each), self._sum(each.own.planned) if each.own.planned else _BLANK[:3])
            for each in self._by_account()
        ]
        return [
            self._facts(
                _("The request"),
                (_("Addressed to"), row.funder),
                (_("Financial years"), row.years),
                (_("Amount asked for"), self._sum(row.asked)),
            ),
            self._facts(
                _("The association"),
                *self._identity(),
                (_("How to reach it"), reached),
                (_("Legal representative"), self._dossier.representative),
                *self._answers("contact", "approvals", "network", "notice"),
            ),
            self._facts(
                _("Human means"),
                (_("Number of members"), formats.number(self._member_count)),
                *self._answers("volunteers", "staff", "full_time"),
            ),
            self._facts(
                _("The action"),
                (_("Title"), row.title),
                *self._answers(*(each.key for each in QUESTIONS[StepKind.REQUEST] if not each.is_lasting)),
            ),
            Part(
                title=_("Charges of the action"),
                columns=(Column(title=_("Expense"), width=3), _right(_("Forecast"))),
                rows=[*lines, (_("Total"), self._sum(sheet.planned))],
            ),
            self._products(sheet.planned),
            self._signature(
                _("Attestations"),
                _(
                    "The form has its signatory declare that the association subscribes to the contract of republican "
                    "commitment (decree 2021-1947), of which it informs its members, and state the public aid that it "
                    "received over three years."
                ),
            ),
        ]

    def _account(self) -> list[Part]:
        row, sheet = self._row, self._sheet

        def cells(name: str, planned: Decimal, kept: Decimal) -> tuple[str, ...]:
            return (
                name,
                self._sum(planned),
                self._sum(kept),
                phrases.percent_text(figures.whole_percent(kept, planned)),
                phrases.gap_text(planned, kept, row.currency),
            )

        lines = [cells(self._line(each), each.own.planned, each.own.kept) for each in self._by_account()]
        wide = 1.1 if row.currency == EUR else 1.6  # francs come by millions
        expense = Column(title=_("Expense"), width=3.7 - wide)
        columns = (
            expense,
            _right(_("Forecast"), wide),
            _right(_("Spent in fact"), wide),
            _right("%", 0.7),
            _right(_("Gap to the forecast"), wide + 0.8),
        )
        key = [
            (
                str(each.number),
                each.label,
                self._sum(each.paid),
                ", ".join(f"{share.action} {phrases.percent_text(share.percent)}" for share in each.shares),
            )
            for each in sheet.costs
        ]
        return [
            self._facts(_("The association"), *self._identity()),
            self._facts(
                _("The action"),
                (_("Title"), row.title),
                (_("What was done"), self._dossier.story),
                *self._answers("reached", "places", "results", "remarks"),
            ),
            Part(
                title=_("Charges of the action"),
                columns=columns,
                rows=[*lines, cells(_("Total"), sheet.planned, sheet.kept)],
            ),
            self._products(sheet.kept),
            Part(
                title=_("How the expenses are shared"),
                rows=key,
                columns=(
                    Column(title=_("No."), width=0.4),
                    expense,
                    _right(_("Paid in all"), wide),
                    Column(title=_("Shared between the actions"), width=3.3),
                ),
            ),
            self._gaps(),
            self._signature(_("Signature")),
        ]

    def _gaps(self) -> Part:
        rows = (
            (
                f"{each.label}\n{phrases.gap_text(each.own.planned, each.own.kept, self._row.currency)}",
                self._sheet.answers.get(f"{GAP}{each.id}", ""),
            )
            for each in self._sheet.gaps
        )
        return self._facts(_("Gaps to the forecast"), *rows)

    def _story(self) -> list[Part]:
        return [
            Part(title=_("What was done"), prose=tuple(filter(None, self._dossier.story.splitlines()))),
            self._gaps(),
        ]

    def _in_charge(self) -> list[Part]:
        """Names and functions only: a funder needs neither homes nor birthdays."""
        columns = tuple(Column(title=each) for each in (_("Name"), _("Function in the association"), _("Organisation")))
        rows = [
            (f"{each.first_name} {each.last_name}", ", ".join(each.functions), each.organisation)
            for each in self._officers
        ]
        return [Part(title=self._association.name, columns=columns, rows=rows)]

    def _bank(self) -> list[Part]:
        sheet = self._association
        rows = (
            (_("Holder of the account"), sheet.account_holder or sheet.name),
            ("IBAN", formats.iban(sheet.iban)),
            ("BIC", sheet.bic),
        )
        return [self._facts(sheet.name, *rows, texts=(_("Details given by the association, not by its bank."),))]

    def _power(self) -> list[Part]:
        giver, row = self._dossier.representative or _BLANK, self._row
        signer = self._sheet.answers.get("signer", "")
        said = _(
            "{giver}, legal representative of {association}, gives power to {signer} to sign the request for a "
            "subsidy “{title}” addressed to {funder}.",
            giver=giver,
            association=self._association.name,
            signer=signer + "," * ("," in signer),
            title=row.title,
            funder=row.funder,
        )
        return [Part(title=row.title, prose=(said,)), self._signature(_("Signature"), signer=giver)]


def _right(title: str, width: float = 1.1) -> Column:
    return Column(title=title, width=width, align=Align.RIGHT)
