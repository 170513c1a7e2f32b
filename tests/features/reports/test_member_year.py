"""« Votre année avec nous »: its figures against the tables, its special cases, and its way with the dues call."""

from __future__ import annotations

import io
import re
import shutil
import sqlite3
from contextlib import closing
from datetime import UTC, date, datetime, time
from decimal import Decimal
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from secretariat.application import Application
from secretariat.core.errors import OperationCancelledError
from secretariat.core.progress import Progress
from secretariat.db.store import Store
from secretariat.features.committees.commands import SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.events.commands import BulkEvent, BulkRegistration, EventFields
from secretariat.features.events.rules import CLUB_KINDS, EventKind, EventState, RegistrationState
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.members.commands import AddConsent, EditMember
from secretariat.features.members.rules import Channel
from secretariat.features.reports.year_summary import YEAR_SUMMARY_KEY, YearSummaryUnavailableError
from secretariat.features.reports.year_summary_documents import compute_figure_box_widths
from secretariat.features.volunteering.commands import SaveHours
from secretariat.features.volunteering.service import VolunteeringService
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.styles import MM
from tests.helpers.pdf.pdf_samples import find_printed_bounds, flat, render_grey_page, texts
from tests.helpers.services.committee_terms import person
from tests.helpers.services.dues_letters_sample import create_debtors

pytestmark = pytest.mark.slow  # scenarios across features

MARCH = date(2026, 3, 10)


def event(app: Application, title: str, on: date = MARCH, *came: Any, present: bool = True, **details: Any) -> None:
    """``came`` are a firm, a name and maybe the id of a person."""
    state = RegistrationState.PRESENT if present else RegistrationState.REGISTERED
    people = tuple(
        BulkRegistration(
            organisation_id=firm,
            name=name,
            person_id=next(iter(extra), None),
            state=state,
            registered_at=datetime(2026, 1, 1, tzinfo=UTC),
        )
        for firm, name, *extra in came
    )
    event_details = EventFields(title=title, starts_on=on, starts=time(14), ends_on=on, ends=time(16), **details)
    held = EventState.HELD if on < app.today else EventState.OPEN
    app.events.add_events_in_bulk([BulkEvent(details=event_details, state=held, registrations=people)])


def pdf(app: Application, party_id: int, year: int | None = 2026) -> bytes:
    buffer = io.BytesIO()
    app.member_years.print_pages(buffer, year, party_id=party_id)
    return buffer.getvalue()


def page(app: Application, party_id: int, year: int | None = 2026) -> str:
    (text,) = texts(pdf(app, party_id, year))
    assert "Répondez à ce courrier et nous la corrigerons. Olivier Lucas, trésorier" in flat(text)
    return flat(text)


def test_each_figure_of_the_184_pages_is_that_of_the_tables(demonstration: Path, tmp_path: Path) -> None:
    file = Path(shutil.copy(demonstration, tmp_path / "a.secretariat"))
    app, buffer = Application(Store.open(file, actor="A", workstation="s")), io.BytesIO()
    today, now = app.today, app.clock.now()
    if today.month == 1:  # nobody may have come yet, and the same 184 were members at the end of the year
        today = date(today.year - 1, 12, 31)
    assert app.member_years.print_pages(buffer, today.year) == 184
    worded = app.member_years.load_summaries(today.year)
    app.close_without_backup()
    paris = ZoneInfo("Europe/Paris")
    with closing(sqlite3.connect(file)) as tables:
        members = tables.execute(
            "SELECT p.id, p.name, m.joined_on FROM party p JOIN membership m ON m.party_id = p.id "
            "WHERE m.state = 'active' ORDER BY p.sort_key, p.id"
        ).fetchall()
        for (id_, name, joined_on), text in zip(members, map(flat, texts(buffer.getvalue())), strict=True):
            rows = tables.execute(
                "SELECT e.starts_at, e.id, r.person_id, r.price, e.guest_price FROM registration r JOIN event e "
                "ON e.id = r.event_id WHERE r.organisation_id = ? AND r.state = 'present' AND e.state = 'held'",
                (id_,),
            )
            dated = [(datetime.fromisoformat(at).replace(tzinfo=UTC), *rest) for at, *rest in rows]
            came = [
                (on, *rest)
                for at, *rest in dated
                if at < now and (on := at.astimezone(paris).date()).year == today.year and str(on) >= joined_on
            ]
            (minutes,) = tables.execute(
                "SELECT sum(minutes) FROM hours_given WHERE organisation_id = ? AND given_on BETWEEN ? AND ?",
                (id_, f"{today.year}-01-01", str(today)),
            ).fetchone()
            assert f"{name}, votre " in text
            assert (f"donné {minutes // 60} h" in text) if minutes else ("donné" not in text.replace(name, ""))
            if not came:
                assert "appelez" in text
                continue
            events, people = (len({attendance[at] for attendance in came}) for at in (1, 2))
            assert re.search(rf"\b{len(came)} participations? {events} rencontres? {people} personne", text), name
            year_page = worded.build_page(id_)
            assert sum(count for _name, count in year_page.people) == len(came)
            if year_page.matrix:
                by_month = [sum(attendance[0].month == month for attendance in came) for month in range(1, 13)]
                assert [
                    sum(counts) for counts in zip(*(row for _name, row in year_page.matrix), strict=True)
                ] == by_month
            else:
                assert sum(count for *_what, count in year_page.events) == len(came) <= 3
            paid, guest = (f"{sum(attendance[at] for attendance in came) // 100},00€" for at in (3, 4))
            total = f"Entout{'compris' if paid == '0,00€' else paid}{guest}"
            assert total in text.replace(" ", "") if guest != "0,00€" else "En tout" not in text


def test_the_page_thanks_counts_and_tells_what_a_guest_would_have_paid(app: Application) -> None:
    firm, nadia = create_debtors(app)["Horizon"], person(app, "Nadia Nasri")
    club = app.committees.save_committee(SaveCommittee(name="Club Cyber", kind=CommitteeKind.CLUB))
    app.service(VolunteeringService).save_hours(
        SaveHours(person_id=nadia, organisation_id=firm, given_on=MARCH, minutes=840, body_id=club)
    )
    for month in (2, 3):
        event(
            app,
            "Matin",
            date(2026, month, 5),
            (firm, "Nadia Nasri", nadia),
            (firm, "Luc Morin"),
            kind=EventKind.BREAKFAST,
            guest_price=Decimal(15),
        )
    event(app, "Formation RGPD", MARCH, (firm, "Luc Morin"), member_price=Decimal(120), guest_price=Decimal(240))
    event(app, "Manqué", MARCH, (firm, "Luc Morin"), present=False)
    text = page(app, firm)
    for phrase in (
        "Horizon & Fils, votre année avec nous",
        "Merci. Vous êtes venus 5 fois, à deux, et Nadia Nasri a donné 14 heures au club Cyber.",
        "5 participations 3 rencontres 2 personnes 14 h données au club Cyber",
        "Luc Morin 3 Nadia Nasri 2",
        "Petits-déjeuners, 4 places compris 60,00 € Formation RGPD, 1 place 120,00 € 240,00 €",
        "En tout 120,00 € 300,00 €",
        "Soit 180,00 € d’économie, pour une cotisation de 600,00 €.",
    ):
        assert phrase in text
    assert not re.search("retard|impayé|reste à", text)  # it has paid nothing


def test_the_page_gives_no_thanks_for_hours_while_volunteering_is_off(app: Application) -> None:
    firm, nadia = create_debtors(app)["Horizon"], person(app, "Nadia Nasri")
    app.service(VolunteeringService).save_hours(
        SaveHours(person_id=nadia, organisation_id=firm, given_on=MARCH, minutes=840, task="Stand")
    )
    event(app, "Matin", MARCH, (firm, "Nadia Nasri", nadia))
    assert "a donné 14 heures" in page(app, firm)
    app.association.set_feature_enabled("volunteering", False)
    assert "donné" not in page(app, firm)


def test_gatherings_are_counted_where_each_had_one_place_and_francs_have_one_sign(app: Application) -> None:
    firm = create_debtors(app, currency="XPF")["Horizon"]
    for month in (2, 3):
        event(
            app, "Matin", date(2026, month, 5), (firm, "Luc Morin"), kind=EventKind.BREAKFAST, guest_price=Decimal(2000)
        )
    assert "2 petits-déjeuners compris 4 000 F En tout compris 4 000 F Soit 4 000 F d’économie" in page(app, firm)


def test_the_box_of_the_hours_widens_for_the_name_of_a_body(app: Application) -> None:
    firm, nadia = create_debtors(app)["Horizon"], person(app, "Nadia Nasri")
    body = app.committees.save_committee(
        SaveCommittee(name="Commission des relations extérieures", kind=CommitteeKind.COMMISSION)
    )
    app.service(VolunteeringService).save_hours(
        SaveHours(person_id=nadia, organisation_id=firm, given_on=MARCH, minutes=840, body_id=body)
    )
    event(app, "Soirée", MARCH, (firm, "Luc Morin"))
    assert "14 h données à la commission des relations extérieures" in page(app, firm)
    assert (
        compute_figure_box_widths(("participation", "rencontre", "personne", "données à l’association")) == (39.5,) * 4
    )
    label = "données à la commission des relations extérieures"
    *others, last = compute_figure_box_widths(("participation", "rencontre", "personne", label))
    assert last - 6 >= measure_text(label, Face.REGULAR, 8.5) / MM
    assert sum(others) + last + 3 * 4 == pytest.approx(170)


@pytest.mark.parametrize(
    ("currency", "price", "is_mentioned"), [("EUR", 30, False), ("EUR", 31, True), ("XPF", 3000, False)]
)
def test_a_small_difference_is_not_boasted_of(app: Application, currency: str, price: int, is_mentioned: bool) -> None:
    firm = create_debtors(app, currency=currency)["Horizon"]
    event(app, "Soirée", MARCH, (firm, "Luc Morin"), guest_price=Decimal(price))
    text = page(app, firm)
    assert ("d’économie" in text) is is_mentioned
    assert "Vos rencontres 10 mars 2026 Soirée 1" in text
    assert "mois par mois" not in text


def test_who_never_came_gets_three_dates_and_a_number_and_no_zeros(app: Application) -> None:
    ids = create_debtors(app)
    event(app, "Soirée", MARCH, (ids["Horizon"], "Luc Morin"))
    app.members.edit_member(EditMember(party_id=ids["Nuage"], version=1, domains=("Santé",)))
    club = app.committees.save_committee(SaveCommittee(name="Club", kind=CommitteeKind.CLUB))
    closed = app.committees.save_committee(
        SaveCommittee(name="Label", kind=CommitteeKind.COMMISSION, is_by_admission=True)
    )
    mandate = SaveMandate(body_id=club, person_id=person(app, "Zoé Ray"), organisation_id=ids["Nuage"], starts_on=MARCH)
    app.committees.save_mandate(mandate)
    two = [(ids["Horizon"], "A B"), (ids["Horizon"], "C D")]
    event(app, "Désert", date(2027, 6, 7))
    event(app, "Complet", date(2027, 6, 8), *two, present=False, capacity=2)
    event(app, "Réservé", date(2027, 6, 9), *two, present=False, body_id=closed)
    event(app, "Couru", date(2027, 6, 10), *two[:1], present=False)
    event(app, "Données de santé", date(2027, 7, 1))
    event(app, "Entre nous", date(2027, 9, 3), body_id=club)
    text = page(app, ids["Nuage"])
    assert "Nous ne vous avons pas encore vus." in text
    assert (
        "Nos rendez-vous de 2027 pour vous suggéré d’après vos domaines d’activité : Santé jeudi 10 juin, 14 h Couru "
        "jeudi 1er juillet, 14 h Données de santé vendredi 3 septembre, 14 h Entre nous "
        "Pour en parler, appelez Camille Morel au 05 36 49 00 00."
    ) in text
    assert "participation" not in text


def test_a_person_is_spoken_to_alone_and_a_newcomer_of_a_first_year(app: Application) -> None:
    ids = create_debtors(app)
    event(app, "Soirée", MARCH, (None, "Awa", ids["Awa"]))
    event(app, "Vœux", date(2027, 1, 20), (ids["Écume"], "Léa Carlier"))
    assert "Vous êtes venue une fois." in page(app, ids["Awa"])
    assert "Vos participants" not in page(app, ids["Awa"])
    assert "Écume, votre première année avec nous" in page(app, ids["Écume"], None)
    assert "Nous ne vous avons pas vue en 2027." in page(app, ids["Awa"], 2027)
    with pytest.raises(YearSummaryUnavailableError, match="de 2026 n’existe que pour ceux qui étaient adhérents"):
        pdf(app, ids["Écume"])


def test_who_objects_to_being_named_is_counted_and_not_named(app: Application) -> None:
    firm, shy = create_debtors(app)["Horizon"], person(app, "Nadia Nasri")
    app.members.add_consent(AddConsent(party_id=shy, purpose="publication", given_on=MARCH, is_refused=True))
    app.service(VolunteeringService).save_hours(
        SaveHours(person_id=shy, organisation_id=firm, given_on=MARCH, minutes=60, task="Stand")
    )
    event(app, "Soirée", MARCH, (firm, "Nadia Nasri", shy), (firm, "Luc Morin"))
    text = page(app, firm)
    assert "2 fois, à deux, et vous avez donné 1 heure à l’association" in text
    assert "Luc Morin 1 et 1 autre 1" in text
    assert "Nasri" not in text


def test_the_fullest_page_stays_above_its_foot_and_inside_its_margins(app: Application) -> None:
    firm, long = create_debtors(app)["Horizon"], "Très longue appellation " * 6
    for rank, kind in enumerate(kind for kind in EventKind if kind not in CLUB_KINDS):
        people = [(firm, f"{long}{letter}") for letter in "ABCDEFGHIJKL"]
        event(
            app,
            long,
            date(2026, 1 + rank, 5),
            *people,
            kind=kind,
            member_price=Decimal(9000),
            guest_price=Decimal(90_000),
        )
        event(app, long, date(2027, 7, 1 + rank))
    text, picture = page(app, firm), render_grey_page(pdf(app, firm))
    for phrase in ("132 fois, à 12.", "Autres 60", "et 8 autres 88", "84 autres places"):
        assert phrase in text
    assert find_printed_bounds(picture, 0, 274, 210, 278) is None
    assert find_printed_bounds(picture, 191, 0, 210, 297) is None


def test_without_any_presence_nobody_is_told_that_he_was_not_seen(app: Application) -> None:
    firm = create_debtors(app)["Horizon"]
    with pytest.raises(YearSummaryUnavailableError, match="Aucune présence"):
        pdf(app, firm)
    assert YEAR_SUMMARY_KEY not in {enclosure.key for enclosure in app.dues_letters.prepare_calls(2027).enclosures}


def test_stopping_leaves_no_file(app: Application, tmp_path: Path) -> None:
    event(app, "Soirée", MARCH, (create_debtors(app)["Horizon"], "Luc Morin"))
    stopped = Progress()
    stopped.cancel()
    with pytest.raises(OperationCancelledError):
        app.member_years.print_pages(tmp_path / "all.pdf", 2026, progress=stopped)
    assert not list(tmp_path.glob("*.pdf"))


def test_the_page_goes_with_the_call_behind_a_letter_and_beside_an_e_mail(app: Application, tmp_path: Path) -> None:
    ids = create_debtors(app)
    event(app, "Soirée", MARCH, (ids["Horizon"], "Luc Morin"))
    calls = app.dues_letters.prepare_calls(2027)
    (offered,) = (enclosure for enclosure in calls.enclosures if enclosure.key == YEAR_SUMMARY_KEY)
    assert (
        flat(offered.detail) == "2026 : 1 adhérent venu au moins une fois, un bilan court pour les 6 autres adhérents"
    )
    keys = [enclosure.key for enclosure in calls.enclosures if enclosure.is_selected]
    ways = {ids["Horizon"]: {Channel.EMAIL}, ids["Nuage"]: {Channel.PAPER}, ids["Écume"]: {Channel.PAPER}}
    mailing = queue_mailing(app, calls, ways, enclosures=keys, letters_to=tmp_path / "calls.pdf")
    *_newcomer, letter, year = map(flat, texts((tmp_path / "calls.pdf").read_bytes()))
    assert re.search(r"Page (\d) sur (\d)", letter)[2] == re.search(r"Page (\d) sur \1", year)[1]  # type: ignore[index]
    assert "Nuage IA, votre année avec nous" in year
    kept = {
        row.party_id: [
            ["avec nous" in page_text for page_text in texts(file.content)]
            for file in app.outbox.message_content(row.id).files
        ]
        for row in app.outbox.messages(mailing)
    }
    assert [any(page_flags) for page_flags in kept[ids["Horizon"]]] == [False, True]
    assert [page_flags[-1] for page_flags in (*kept[ids["Nuage"]], *kept[ids["Écume"]])] == [True, False]
    calls.write_pages(tmp_path / "plain.pdf", calls.addressees, {calls.letter_key})
    assert "avec nous" not in " ".join(texts((tmp_path / "plain.pdf").read_bytes()))
