"""Test that ticket money also shows on the dashboard, in the member's record and in the search."""

from __future__ import annotations

import pytest

from secretariat.application import Application
from tests.helpers.dashboard import load_todos
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines
from tests.helpers.services.event_tickets import listed, pay

pytestmark = pytest.mark.both_databases

TITLE = "Atelier Facture électronique"


def collapse_spaces(text: str) -> str:
    return " ".join(text.split())


def test_the_dashboard_asks_for_a_refund_whatever_its_cause_until_it_is_settled(app: Application) -> None:
    def list_refund_todos() -> list[str]:
        return [collapse_spaces(line.title) for line in load_todos(app) if line.key.startswith("refund")]

    event_id = listed(app, "Luc Roy\nZoé Lenoir")[0]
    first, second = (pay(app, row, 90) for row in app.events.registrations(event_id))
    assert list_refund_todos() == []

    app.events.cancel_registration(first.id)
    assert list_refund_todos() == [f"Rembourser 90,00 € pour « {TITLE} »"]

    app.events.cancel_event(event_id)
    assert list_refund_todos() == [f"Rembourser 180,00 € pour « {TITLE} »"]

    # One is refunded by transfer, and the association keeps the other's money.
    accept_first_proposals(app, *import_bank_lines(app, f"28/05/2027;VIR EMIS {first.name};90,00;"))
    app.tickets.keep_overpaid(second.id)
    assert list_refund_todos() == []


def test_the_record_and_the_search_know_what_a_firm_owes_and_paid_for_places(app: Application) -> None:
    row = listed(app, "Nadia Nasri\nCéline Weber")[1]
    firm = row.organisation_id or 0
    assert (
        collapse_spaces(app.search.caller_briefing(firm, row.person_id)[0].text)
        == f"{row.name} doit 45,00 € pour « {TITLE} »"
    )

    for place in app.events.registrations(row.event_id):
        pay(app, place, 45, "transfer")
    paid = [entry for entry in app.overview.load_record(firm).journal if "45,00" in entry.title]
    assert len(paid) == 2
    assert not any("doit" in fact.text for fact in app.search.caller_briefing(firm))
