"""Define the facts that come as files: HelloAsso's lists and the bank's statements."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from functools import partial
from typing import NamedTuple

from secretariat.core.questions import ActionQuestion, answering
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.rows import ReconciliationLineRow
from secretariat.features.bank.rules.proposals import BankMatchProposal
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.rows import ImportAnswers, LineStatus, MemberImportAction
from tests.helpers import member_imports
from tests.helpers.histories.facts import Fact
from tests.helpers.histories.treasurer import Treasurer, UnexpectedScreenError, follows_family_discount, get_last_name
from tests.helpers.services.bank_sample import accept_first_proposals, statement
from tests.helpers.services.online_orders import (
    SampleOrder,
    answer_truthfully,
    build_members_list,
    build_payments_list,
)
from tests.helpers.services.tickets_sample import HELLOASSO, build_list_import, ticket

TICKET_RATE = "Repas"


@dataclass(frozen=True)
class MembersFile(Fact):
    year: int
    orders: tuple[SampleOrder, ...]

    @property
    def first_day(self) -> date:
        return min(order.day for order in self.orders)

    def _build_list(self) -> bytes:
        """Build the list, in which each family has another address each season."""
        header, *lines = build_members_list(*self.orders).decode().splitlines()
        families = [get_last_name(member.name) for order in self.orders for member in order.members]
        lines = [f"{line};{self.year} rue {family};63100;Aulnat" for line, family in zip(lines, families, strict=True)]
        return "\n".join((f"{header};Adresse;Code postal;Ville", *lines, "")).encode()

    def enter(self, treasurer: Treasurer) -> None:
        imports = treasurer.app.imports
        source = imports.read_source(self._build_list())
        # The club sells no deposits, whatever its list of prices says that day.
        answers = ImportAnswers(
            year=self.year,
            full_prices={"Adulte": True},
            lowers_dues=True,
            payments=answer_truthfully(self.orders, self.day),
        )

        # The club has no namesakes: a possible duplicate is the same member, with another payer's e-mail address.
        lines = imports.preview(source, answers=answers).lines
        choices = {line.key: MemberImportAction.MERGE for line in lines if line.status is LineStatus.DOUBTFUL}
        with answering(partial(_answer_import, treasurer)):
            command = ImportMembers(source=source, mapping=source.mapping, choices=choices, answers=answers)
            member_imports.run(treasurer.app, command)

        names = {member.name for order in self.orders for member in order.members}
        if newcomers := names.difference(treasurer.member_ids):
            rows = treasurer.app.dues.season_list(self.year).rows
            treasurer.member_ids |= {row.name: row.id for row in rows if row.name in newcomers}


@dataclass(frozen=True)
class TicketsFile(Fact):
    title: str
    orders: tuple[SampleOrder, ...]

    @property
    def first_day(self) -> date:
        return min(order.day for order in self.orders)

    def enter(self, treasurer: Treasurer) -> None:
        lines = []
        for order in self.orders:
            for rank, guest in enumerate(order.members):
                line = ticket(
                    order.reference,
                    guest.name,
                    f"payeur{sum(order.payer.encode())}@example.org",
                    f"{guest.price},00",
                    payer=order.payer,
                    number=f"{order.reference}{rank}",
                    ticket_type=guest.rate,
                    promo=f"{guest.promo},00" if guest.promo else "",
                    day=f"{order.day:%d/%m/%Y}",
                    status=order.status or "Validé",
                )
                lines.append(line)

        answers = answer_truthfully(self.orders, self.day)
        command = build_list_import(treasurer.event_ids[self.title], HELLOASSO, *lines, payments=answers)
        treasurer.app.tickets.import_participants(command)


@dataclass(frozen=True)
class PaymentsFile(Fact):
    orders: tuple[SampleOrder, ...]

    @property
    def first_day(self) -> date:
        return min(order.day for order in self.orders)

    def enter(self, treasurer: Treasurer) -> None:
        lines = build_payments_list().splitlines()
        for order in self.orders:
            content = build_payments_list(order)
            if order.members[0].rate == TICKET_RATE:
                content = content.replace("Inscriptions;Adhésion".encode(), b"Repas du club;Billetterie")
            lines += content.splitlines()[1:]

        treasurer.bank.import_file(
            b"\n".join(lines),
            file_name="paiements.csv",
            answers={"days": "dmy"},
            payments=answer_truthfully(self.orders, self.day),
        )


@dataclass(frozen=True)
class AcceptProposals(Fact):
    """Accept without reading the first proposal of each line that waits in « Banque »."""

    def enter(self, treasurer: Treasurer) -> None:
        while rows := [row for row in treasurer.bank.unmatched_lines() if row.proposals]:
            accept_first_proposals(treasurer.app, rows[0])


class StatementLine(NamedTuple):
    """Describe a line of the bank. ``confirms`` is the number of the fact under which it was typed, if it was."""

    day: date
    text: str
    amount: Decimal
    confirms: int | None = None


@dataclass(frozen=True)
class StatementFile(Fact):
    lines: tuple[StatementLine, ...]

    @property
    def first_day(self) -> date:
        return min(line.day for line in self.lines)

    def enter(self, treasurer: Treasurer) -> None:
        rows = []
        for line in self.lines:
            amount = f"{abs(line.amount):.2f}".replace(".", ",")
            cells = f";{amount}" if line.amount > 0 else f"{amount};"
            rows.append(f"{line.day:%d/%m/%Y};{line.text};{cells}")

        answers = {"days": "dmy", "sign": "in"}
        treasurer.bank.import_file(
            statement(*rows), file_name="relevé.csv", answers=answers, account_id=treasurer.account_id
        )


@dataclass(frozen=True)
class Reconcile(Fact):
    """Match the lines of a statement. One that was typed waits until its own transaction is proposed.

    The first file in which it is entered tells the ``beneficiaries`` of each line, by its text. In another, the
    treasurer passes over a proposal for other relatives.
    """

    lines: tuple[StatementLine, ...]
    beneficiaries: dict[str, set[str]] = field(default_factory=dict, repr=False)

    @property
    def first_day(self) -> date:
        return min(line.day for line in self.lines)

    def enter(self, treasurer: Treasurer) -> None:
        if typed := [line for line in self.lines if line.confirms]:
            self._match(treasurer, typed)

        # Each of these changes what is proposed for the next.
        for line in self.lines:
            if not line.confirms:
                self._match(treasurer, [line])

    def _match(self, treasurer: Treasurer, lines: list[StatementLine]) -> None:
        by_text = {line.text: line for line in lines}
        commands = []
        for row in treasurer.bank.unmatched_lines():
            line = by_text.get(row.line.text)
            proposal = line and _choose_proposal(treasurer, row, line, self.beneficiaries.get(line.text))
            if line and proposal:
                names = {share.name for share in proposal.shares}
                relatives = {name for name in self.beneficiaries.setdefault(line.text, names) if _is_other(name, line)}
                if treasurer.has_pending_mistakes and not line.confirms and not relatives <= names:
                    raise UnexpectedScreenError("a relative for whom this transfer was made seems to owe nothing")
                commands.append(MatchLine(line_id=row.id, shares=proposal.shares))

        if commands:
            treasurer.bank.match(commands)


def match_corrected_slips(treasurer: Treasurer, lines: Sequence[StatementLine]) -> None:
    """Match by hand the lines of locked slips, which keep a wrong total and have a correction of their own."""
    typed_ids = {line.text: treasurer.transaction_ids.get(line.confirms) for line in lines if line.confirms}
    numbers = {slip.id: slip.number for slip in treasurer.app.dues.deposit_slips()}

    for row in treasurer.bank.unmatched_lines():
        slip_id = typed_ids.get(row.line.text)
        if slip_id in numbers:
            records = [share for share, _day in treasurer.bank.detail().choices.records]
            shares = [share for share in records if share.transaction_id == slip_id or numbers[slip_id] in share.label]
            treasurer.bank.match([MatchLine(line_id=row.id, shares=tuple(shares))])


def _answer_import(treasurer: Treasurer, question: ActionQuestion) -> bool:
    if question.alternative == "Corriger une erreur":
        return any(rate in question.text for rate in treasurer.mistyped_rates)
    # The club has one campaign of memberships, so an order gives its member's rate and price.
    return question.alternative == "Suivre la commande" or follows_family_discount(question)


def _choose_proposal(
    treasurer: Treasurer, row: ReconciliationLineRow, line: StatementLine, beneficiaries: set[str] | None
) -> BankMatchProposal | None:
    typed_ids = treasurer.get_typed_ids(line.confirms) if line.confirms else {None}
    for proposal in row.proposals:
        others = {share.name for share in proposal.shares if _is_other(share.name, line)}
        if not line.confirms and beneficiaries is not None and not others <= beneficiaries:
            continue
        if {share.transaction_id for share in proposal.shares} == typed_ids:
            return proposal
    return None


def _is_other(name: str, line: StatementLine) -> bool:
    return name.upper() not in line.text
