"""The money of a place is told wherever money is asked about, and not only in its event."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.features.accounting.documents.export_tables import build_accounting_tables
from secretariat.features.accounting.rows import AccountingDocumentKind
from secretariat.features.finance.rules.periods import AccountingPeriod
from tests.helpers.dashboard import load_todos
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines
from tests.helpers.services.event_tickets import listed, pay

pytestmark = pytest.mark.both_databases

TITLE = "Atelier Facture électronique"


def flat(text: str) -> str:
    return " ".join(text.split())


def test_the_first_page_asks_for_a_refund_whatever_its_cause_and_until_it_is_made(app: Application) -> None:
    def asked() -> list[str]:
        return [flat(line.title) for line in load_todos(app) if line.key.startswith("refund")]

    event_id = listed(app, "Luc Roy\nZoé Lenoir")[0]
    first, second = (pay(app, row, 90) for row in app.events.registrations(event_id))
    assert asked() == []
    app.events.cancel_registration(first.id)
    assert asked() == [f"Rendre 90,00 € : {TITLE}"]
    app.events.cancel_event(event_id)
    assert asked() == [f"Rendre 180,00 € : {TITLE}"]
    accept_first_proposals(app, *import_bank_lines(app, f"28/05/2027;VIR EMIS {first.name};90,00;"))
    app.tickets.keep_overpaid(second.id)
    assert asked() == []


def test_the_record_and_the_search_know_what_a_firm_owes_and_paid_for_places(app: Application) -> None:
    row = listed(app, "Nadia Nasri\nCéline Weber")[1]
    firm = row.organisation_id or 0
    assert flat(app.search.caller_briefing(firm, row.person_id)[0].text) == f"{row.name} doit 45,00 € pour « {TITLE} »"
    pay(app, row, 45, "transfer")
    accept_first_proposals(app, *import_bank_lines(app, "28/05/2027;VIR SEPA RECU COBALT SECURITE;;90,00"))
    (line,) = (entry for entry in app.overview.load_record(firm).journal if entry.key.startswith("place"))
    assert ("90,00" in line.title, TITLE in line.detail) == (True, True)
    assert [answer.entry.route for answer in app.search.find("90,00").results] == [line.route]
    assert not any("doit" in fact.text for fact in app.search.caller_briefing(firm))


def test_the_accountant_has_each_place_with_its_event_and_what_is_missing_or_paid_ahead(app: Application) -> None:
    first, second = app.events.registrations(listed(app, "Luc Roy\nZoé Lenoir")[0])
    pay(app, first, 40, paid_on=date(2027, 5, 20))
    accept_first_proposals(app, *import_bank_lines(app, f"24/05/2027;VIR {second.name};;90,00"))
    table = build_accounting_tables(app.accounting.accounts(AccountingPeriod(date(2027, 1, 1), date(2027, 5, 31))))[
        AccountingDocumentKind.PLACES
    ]
    assert ({row[1:3] for row in table.rows}, table.build_totals_row()[5:]) == (
        {(TITLE, date(2027, 6, 15))},
        (130, 40, 130),
    )
