"""The money of a place is told wherever money is asked about, and not only in its event."""

from __future__ import annotations

from secretariat.application import Application
from secretariat.base.settings import Settings
from secretariat.ui.home.page import Gathering
from tests.services.bank_sample import arrive, take
from tests.services.test_event_places import listed, pay

TITLE = "Atelier Facture électronique"


def flat(text: str) -> str:
    return " ".join(text.split())


def test_the_first_page_asks_for_a_refund_whatever_its_cause_and_until_it_is_made(app: Application) -> None:
    def asked() -> list[str]:
        return [flat(each.title) for each in Gathering(app, Settings()).sheet().lines if each.key.startswith("refund")]

    event_id = listed(app, "Luc Roy\nZoé Lenoir")[0]
    first, second = (pay(app, row, 90) for row in app.events.registrations(event_id))
    assert asked() == []
    app.events.cancel_registration(first.id)
    assert asked() == [f"Rendre 90,00 € : {TITLE}"]
    app.events.cancel_event(event_id)
    assert asked() == [f"Rendre 180,00 € : {TITLE}"]
    take(app, *arrive(app, f"28/05/2027;VIR EMIS {first.name};90,00;"))
    app.tickets.keep_overpaid(second.id)
    assert asked() == []
