"""Use what version 2.1.0 added and the demonstrations leave out."""

from __future__ import annotations

from datetime import date, time
from decimal import Decimal

from member_steps import find_party
from old_version import OldVersion, find
from samples import typed, write_picture
from step_list import step


@step(since="0122")
def design_papers(old: OldVersion) -> None:
    old.do("Association.set_colour", "#7a1f4b")
    texts = {name: typed(name) for name in ("card_line", "card_back_text", "sheet_text")}
    old.type_into("association", old.read_value("SELECT id FROM association"), **texts)
    old.do("set_cover", 2026, write_picture("couverture"))
    old.app.annual_report.save_typed_figures(find("SaveTypedFigures")(values={(2005, "members"): 17}))


@step(since="0122")
def lower_invoice(old: OldVersion) -> None:
    party_id = find_party(old, "Atelier Témoin")
    old.do("set_headcount", party_id=party_id, count=1_200_000, counted_on=date(2026, 1, 2), measure="turnover")
    due_id = old.read_value(f"SELECT id FROM receivable WHERE party_id = {party_id} AND campaign_id IS NOT NULL")
    old.do("issue_invoices", due_ids=[due_id], taxation="outside")
    invoice_id = old.read_value("SELECT max(id) FROM invoice")
    old.do("lower_invoice", id=invoice_id, amount="10.10", reason=typed("avoir partiel"))


@step(since="0122")
def price_event_before_tax(old: OldVersion) -> None:
    when = {"starts_on": date(2027, 1, 20), "starts": time(9), "ends_on": date(2027, 1, 20), "ends": time(12)}
    event_id = old.do("Events.create_event", title="Atelier HT", guest_price=120, taxation="vat-20", **when)
    old.do("Events.register", event_id=event_id, name="Sam Invité", email="sam@invite.example")


@step(since="0122")
def complete_meetings(old: OldVersion) -> None:
    draft_id = old.read_value("SELECT id FROM meeting WHERE kind = 'ordinary' AND state = 'draft'")
    old.type_into("meeting", draft_id, voting_link="https://vote.example/ag", voting_instructions=typed("consignes"))


def change_classes(old: OldVersion) -> None:
    """Stop a pupil's class for a sum, put her on the waiting list of another, and count the club's cash."""
    pupil = old.read_rows("SELECT party_id, activity_id FROM member_activity ORDER BY id")[0]
    edit = find("EnrolmentEdit")(removed_ids=frozenset({pupil.activity_id}))
    lowerings = {pupil.activity_id: Decimal("12.34")}
    old.app.dues.save_enrolment(
        find("SaveEnrolment")(party_ids=(pupil.party_id,), year=2026, edit=edit, lowerings=lowerings)
    )
    other_id = old.read_value(
        "SELECT activity_id FROM class_schedule WHERE year = 2026 AND activity_id NOT IN"
        f" (SELECT activity_id FROM member_activity WHERE party_id = {pupil.party_id}) ORDER BY id DESC"
    )
    old.do("add_to_waiting_list", pupil.party_id, other_id)

    cash_id = old.read_value("SELECT id FROM account WHERE kind = 'cash'")
    old.do("record_cash_gap", account_id=cash_id, counted_on=date(2026, 12, 14), amount="45.67")
