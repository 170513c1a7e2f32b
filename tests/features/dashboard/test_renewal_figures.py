"""Test what a club's home page shows while members renew."""

from datetime import date

from secretariat.application import Application
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.dues.campaign_todos import load_dues_card
from secretariat.hookspecs.dashboard import KEY_FIGURES, KeyFigure, Urgency
from tests.helpers.renewing_club import RenewingClub


def load_card(app: Application, key: str) -> KeyFigure:
    return next(source for source in KEY_FIGURES.all() if source.key == key).load(app, app.clock.now())


def test_september_shows_who_is_enrolled_and_who_is_awaited(app: Application) -> None:
    club = RenewingClub(app)
    club.open_next_season()
    assert (load_card(app, "members").title, load_card(app, "members").figure) == ("Adhérents", "5")

    club.go_to(date(2027, 9, 13))
    app.dues.enrol([club.anne], 2027)

    members = load_card(app, "members")
    assert (members.title, members.figure, members.sentence) == ("Inscrits", "1", "4 réinscriptions attendues")
    dues = load_card(app, "dues")
    assert "%" not in dues.figure
    assert "255,00 € attendus" in [collapse_spaces(share.text) for share in dues.chart.shares]
    renewals = next(item for item in load_dues_card(app, app.today).todos if item.key == "renewals")
    assert renewals.urgency is Urgency.TODAY
