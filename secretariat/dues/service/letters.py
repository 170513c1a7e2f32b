"""What is written to members about their dues: read at one moment, for the desk or for a command."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association import reads as association_reads
from secretariat.association.rules import MeetingKind
from secretariat.base.errors import NotFound
from secretariat.base.formats import date_text, money
from secretariat.base.i18n import N_, Reason, _
from secretariat.base.progress import Progress
from secretariat.base.writing import replacing
from secretariat.dues import reads
from secretariat.dues.phrases.wordings import (
    CERTIFICATE,
    DUES_CALL,
    DUES_CORRECTION,
    DUES_CREDIT_NOTE,
    DUES_INVOICE,
    DUES_REMINDER,
    FORMAL_NOTICE,
    HEADCOUNT_REQUEST,
    RECEIPT,
)
from secretariat.dues.printing.invoices import InvoiceLetters
from secretariat.dues.printing.letters import (
    CallLetters,
    CorrectionLetters,
    NoticeLetters,
    ReminderLetters,
    RequestLetters,
)
from secretariat.dues.printing.receipts import CertificateLetters, ReceiptLetters
from secretariat.dues.reads.debtors import (
    AtBank,
    acknowledged,
    asked_by,
    debtors,
    payers,
    reminder_cycle,
    reminders_stamp,
)
from secretariat.dues.reads.headcounts import headcount_sheet
from secretariat.dues.reads.ledger import counts
from secretariat.dues.reads.payments import credits_of
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Allocation, Campaign, Due, DueLine, Payment
from secretariat.dues.rows import CampaignRow, DueRow, Payer
from secretariat.dues.rows.debtors import Debtor
from secretariat.dues.rules import ZERO, Standing
from secretariat.dues.rules.headcounts import Outcome
from secretariat.mailing.phrases.wordings import WordingKind
from secretariat.mailing.reads import already, bearing, own_paper
from secretariat.mailing.records import Mailing
from secretariat.mailing.rows import Addressee, Enclosure, MessageRow, addressee, had_already
from secretariat.mailing.rules import NEVER_ARRIVED
from secretariat.mailing.service.annexes import sent_before
from secretariat.mailing.service.written import WritingActions
from secretariat.members.reads.readers import DUES_TO, readers
from secretariat.members.rows import Reader
from secretariat.store.statements import record_with
from secretariat.store.store import Store
from secretariat.store.units import ReadUnit


class DuesLettersService(WritingActions):
    """Each method reads all that one kind of letter says, with who is left out of it.

    ``next_vote`` finds the next meeting at which only members up to date vote: meetings stand above dues. So does
    what goes ``with_call``, given the year of the dues and the parties.
    """

    def __init__(
        self,
        store: Store,
        *,
        next_vote: Callable[[Session, date], date | None] = lambda _session, _on: None,
        at_bank: AtBank | None = None,
        with_call: Callable[[Store, ReadUnit, int, Collection[int]], Iterable[Enclosure]] = lambda *_given: (),
    ) -> None:
        super().__init__(store)
        self._next_vote, self._at_bank, self._with_call = next_vote, at_bank, with_call

    def calls(self, year: int) -> CallLetters:
        """The calls for the dues of a year, with what is still owed of earlier ones. Raises ``NotFound``."""
        with self._store.read() as unit:
            session, on = unit.session, self._today(unit)
            campaign = record_with(session, Campaign.year, year)
            if campaign is None:
                raise NotFound(N_("The dues of {year} were not called yet: call them first."), year=str(year))
            called = {due.party_id: due for due in reads.dues_rows(session, year, on) if not due.is_cancelled}
            earlier = [due for due in reads.debts(session, on) if due.year < year and due.party_id in called]
            found = debtors(session, on, (*earlier, *called.values()))

            def aside(debtor: Debtor) -> Reason | None:
                party_id = debtor.reader.party_id
                return _no_call(debtor, had.get(party_id), called[party_id])

            had = already(session, DUES_CALL.name, Campaign.__tablename__, campaign.id, on)
            return CallLetters(
                **self._frame(
                    unit,
                    DUES_CALL,
                    [each.reader for each in found],
                    with_bank=True,
                    annexes=self._with_call(self._store, unit, year, called),
                ),
                title=_("Call for {year} dues", year=campaign.label or str(year)),
                about_table=Campaign.__tablename__,
                about_id=campaign.id,
                detail_title=_("Owes"),
                debtors={each.reader.party_id: each for each in found},
                addressees=_asked(session, found, aside),
                year=year,
            )

    def headcount_requests(self) -> RequestLetters:
        """To those who did not give their headcount for the latest campaign; who was asked lately is set aside.

        Raises ``NotFound`` before the first campaign.
        """
        with self._store.read() as unit:
            session, on, campaign = unit.session, self._today(unit), _latest(unit.session)
            rows, dues = headcount_sheet(session, campaign, on).rows, reads.dues_rows(session, campaign.year, on)
            silent = {row.due_id for row in rows if row.outcome is Outcome.SILENT}
            found = debtors(session, on, (due for due in dues if due.id in silent))
            asked = already(session, HEADCOUNT_REQUEST.name, Campaign.__tablename__, campaign.id, on)
            lately = on - reminder_cycle(session).every
            had = {key: row for key, row in asked.items() if (row.sent_on or on) > lately}
            return RequestLetters(
                **self._frame(unit, HEADCOUNT_REQUEST, [each.reader for each in found], is_paper=False),
                **_about(campaign, found),
                title=_("Ask for the headcounts of {year}", year=campaign.label),
                addressees=tuple(addressee(each.reader, aside=had_already(had, each.reader)) for each in found),
            )

    def corrections(self) -> CorrectionLetters:
        """To those whose call of the latest campaign another headcount changed; who was told since is set aside.

        Raises ``NotFound`` before the first campaign.
        """
        with self._store.read() as unit:
            session, on, campaign = unit.session, self._today(unit), _latest(unit.session)
            corrected = Due.id.in_(select(DueLine.due_id).where(DueLine.former_headcount.is_not(None)))
            dues = reads.dues_where(session, on, Due.campaign_id == campaign.id, corrected)
            found = debtors(session, on, (due for due in dues if due.corrections and not due.is_cancelled))
            told = already(session, DUES_CORRECTION.name, Campaign.__tablename__, campaign.id, on)

            def aside(debtor: Debtor) -> Reason | None:
                message = told.get(debtor.reader.party_id)
                is_told = message is not None and (message.sent_on or on) >= debtor.dues[0].corrections[-1].noted_on
                return had_already(told, debtor.reader) if is_told else None

            return CorrectionLetters(
                **self._frame(unit, DUES_CORRECTION, [each.reader for each in found], with_bank=True),
                **_about(campaign, found),
                title=_("Corrected calls of {year}", year=campaign.label),
                detail_title=_("Owes"),
                addressees=_asked(session, found, aside),
                credits={id_: sum((each.amount for each in held), ZERO) for id_, held in credits_of(session).items()},
            )

    def reminders(self, party_ids: Collection[int] = ()) -> ReminderLetters:
        """The reminder that each one's delay asks for, of these members or of all who are late."""
        with self._store.read() as unit:
            return ReminderLetters(
                **self._late(unit, DUES_REMINDER, party_ids),
                title=_("Remind late dues"),
                called=_("Reminder of dues"),
                versions_title=_("By delay"),
                assembly=self._next_vote(unit.session, self._today(unit)),
            )

    def notices(self, party_ids: Collection[int] = ()) -> NoticeLetters:
        """The formal notice, of these members or of all who are late: only who had the reminders gets it."""
        with self._store.read() as unit:
            statutes = association_reads.statutes_on(unit.session, MeetingKind.BOARD, self._today(unit))
            return NoticeLetters(
                **self._late(unit, FORMAL_NOTICE, party_ids),
                title=_("Give formal notice to pay"),
                days_to_pay=statutes.days_to_pay,
                article=statutes.articles.get("days_to_pay", ""),
            )

    def receipts(self, payment_ids: Collection[int], *, again: bool = False) -> ReceiptLetters:
        """The receipts of these payments, one for each member; who had his is set aside, unless ``again``."""
        with self._store.read() as unit:
            found = payers(unit.session, self._today(unit), payment_ids)
            had = {} if again else acknowledged(unit.session, RECEIPT.name, found)
            return ReceiptLetters(
                **self._frame(unit, RECEIPT, [each.reader for each in found], with_card=True),
                title=_("Receipts of payments"),
                about_table=Payment.__tablename__,
                about_id=next(iter(payment_ids)) if len(payment_ids) == 1 else None,
                payers={each.reader.party_id: each for each in found},
                addressees=tuple(addressee(each.reader, aside=_had(each, had)) for each in found),
            )

    def certificates(self, year: int, party_ids: Collection[int] = (), *, again: bool = False) -> CertificateLetters:
        """What says that the dues of a year are paid, for these members or for all who paid some of them.

        Who had his is set aside, unless ``again``.
        """
        with self._store.read() as unit:
            campaign_id = unit.session.scalar(select(Campaign.id).where(Campaign.year == year))
            query = select(Allocation.payment_id).join(Due).where(Due.campaign_id == campaign_id, counts())
            if party_ids:
                query = query.where(Due.party_id.in_(party_ids))
            found = payers(unit.session, self._today(unit), set(unit.session.scalars(query)), are_debtors=True)
            had = {} if again else acknowledged(unit.session, CERTIFICATE.name, found, campaign_id)
            return CertificateLetters(
                **self._frame(unit, CERTIFICATE, [each.reader for each in found], with_card=True),
                title=_("Certificates of membership and payment"),
                about_table=Campaign.__tablename__,
                about_id=campaign_id,
                payers={each.reader.party_id: each for each in found},
                addressees=tuple(
                    addressee(each.reader, aside=_not_paid(each, year) or _had(each, had)) for each in found
                ),
                year=year,
            )

    def invoices(self, invoice_ids: Collection[int]) -> InvoiceLetters:
        """These invoices, or these credit notes; of one member the latest. Raises ``NotFound``."""
        with self._store.read() as unit:
            session = unit.session
            if not (rows := reads.invoice_rows(session, invoice_ids)):
                raise NotFound(N_("This record no longer exists: it was deleted elsewhere."))
            last = rows[-1]
            kind = DUES_CREDIT_NOTE if last.cancels else DUES_INVOICE
            found = {row.party_id: row for row in rows if bool(row.cancels) == bool(last.cancels)}
            people = sorted(readers(session, self._today(unit), DUES_TO, found).values(), key=lambda one: one.sort_key)
            currency, on = currency_of(session), self._today(unit)
            sent = bearing(session, [row.number for row in found.values()], on)
            had: dict[int | str, MessageRow] = {row.party_id: row for row in sent.values()}
            dues = reads.dues_where(session, on, Due.id.in_([row.due_id for row in found.values()]))

            def listed(reader: Reader) -> Addressee:
                row = found[reader.party_id]
                made = addressee(reader, money(row.total, currency), had_already(had, reader))
                return made if row.cancelled_by else replace(made, paper=row.number)

            return InvoiceLetters(
                **self._frame(unit, kind, people, with_bank=not last.cancels),
                title=f"{_(kind.label)} {last.number}" if len(found) == 1 else _("Invoices"),
                about_table=Campaign.__tablename__,
                about_id=unit.get(Due, last.due_id).campaign_id,
                detail_title=_("Total"),
                invoices=found,
                dues={due.party_id: due for due in dues},
                addressees=tuple(map(listed, people)),
            )

    def write_invoice(self, invoice_id: int, target: Path, progress: Progress, *, is_updated: bool = False) -> None:
        """One invoice again: the very file that its member was sent, else its page with what was paid at its issue.

        ``is_updated`` asks for the payments of today; a cancelled one always says so. Raises ``NotFound``.
        """
        letters = self.invoices((invoice_id,))
        ((party_id, invoice),) = letters.invoices.items()
        if not (is_updated or invoice.cancelled_by):
            with self._store.read() as unit:
                message = bearing(unit.session, (invoice.number,), self._today(unit)).get(invoice.number)
                sent = own_paper(unit.session, message.id) if message else None
            if sent is not None:
                with replacing(target) as file:
                    file.write_bytes(sent.content)
                return
            if invoice.received is not None:
                then = replace(letters.dues[party_id], paid=invoice.received[0], last_paid_on=invoice.received[1])
                letters = replace(letters, dues={party_id: then})
        letters.write_pages(target, letters.addressees, (), progress)

    def _late(self, unit: ReadUnit, kind: WordingKind, party_ids: Collection[int]) -> dict[str, Any]:
        """What a letter about late dues is made from."""
        session, on = unit.session, self._today(unit)
        late = [
            due.asked_now()
            for due in reads.debts(session, on)
            if due.overdue and (not party_ids or due.party_id in party_ids)
        ]
        found = debtors(session, on, late, self._at_bank)
        is_notice = kind is FORMAL_NOTICE

        def aside(debtor: Debtor) -> Reason | None:
            held = debtor.held(on, is_notice=is_notice)
            return held.reason if held else None

        before = () if is_notice else sent_before(self._store, _("Call or invoice"), asked_by(session, found))
        return {
            **self._frame(unit, kind, [each.reader for each in found], with_bank=not is_notice, annexes=before),
            "stamp": reminders_stamp(session),
            "subtitle": _never_called(session, late) or _("Every year, until {date}", date=date_text(on)),
            "detail_title": _("Owes"),
            "debtors": {each.reader.party_id: each for each in found},
            "addressees": _asked(session, found, aside, is_registered=is_notice),
        }


def _never_called(session: Session, late: Iterable[DueRow]) -> str:
    """A warning where the latest calls are late though nobody wrote them here: they may have left some other way."""
    last = next(iter(reads.campaign_rows(session)), None)
    if last is None or last.sent_on is not None or all(due.year != last.year for due in late):
        return ""
    written = select(Mailing.id).filter_by(kind=DUES_CALL.name, about_id=last.id).limit(1)
    said = _("No call for {year} was written here: if they got none, write the calls first.", year=last.label)
    return said if session.scalar(written) is None else ""


def _latest(session: Session) -> CampaignRow:
    if not (campaigns := reads.campaign_rows(session)):
        raise NotFound(N_("No dues called yet"))
    return campaigns[0]


def _about(campaign: CampaignRow, people: Iterable[Debtor]) -> dict[str, Any]:
    """What letters about the dues of one campaign have in common."""
    return {
        "about_table": Campaign.__tablename__,
        "about_id": campaign.id,
        "year": campaign.year,
        "debtors": {each.reader.party_id: each for each in people},
    }


def _asked(
    session: Session, people: Iterable[Debtor], aside: Callable[[Debtor], Reason | None], *, is_registered: bool = False
) -> tuple[Addressee, ...]:
    """Those who owe, each with the amount and why he is left out, if he is."""
    currency = currency_of(session)
    return tuple(
        addressee(each.reader, money(each.owed, currency), aside(each), is_registered=is_registered) for each in people
    )


def _no_call(debtor: Debtor, had: MessageRow | None, due: DueRow) -> Reason | None:
    """Why a member gets no call for a due, if he gets none."""
    if not due.balance:
        return N_("nothing is left to pay"), {}
    if debtor.left_on is not None:
        return N_("left the association on {date}"), {"date": date_text(debtor.left_on)}
    if had is not None and had.state not in NEVER_ARRIVED:
        if had.sent_on is None:
            return N_("a call is still to leave"), {}
        return N_("was sent the call on {date}"), {"date": date_text(had.sent_on)}
    if due.standing is Standing.LATE:
        return N_("late since {date}: send a reminder instead"), {"date": date_text(due.due_on)}
    return None


def _had(payer: Payer, had: Mapping[int, date | None]) -> Reason | None:
    """Why a member is not written the same again, if he is not."""
    if payer.reader.party_id not in had:
        return None
    sent_on = had[payer.reader.party_id]
    if sent_on is None:
        return N_("the same letter is still to leave"), {}
    return N_("was sent the same letter on {date}"), {"date": date_text(sent_on)}


def _not_paid(payer: Payer, year: int) -> Reason | None:
    owes = any(due.balance for due in payer.dues if due.year == year)
    return (N_("the {year} dues are not paid in full"), {"year": str(year)}) if owes else None
