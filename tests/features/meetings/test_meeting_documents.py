"""Test the printed documents of a meeting: attendance sheet, list of decisions, extract and ballot papers."""

from __future__ import annotations

import io

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.meetings.minutes.service.printing import NoSuchResolutionError
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Candidate, Election, Resolution
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from tests.helpers.pdf.pdf_samples import texts
from tests.helpers.services.meetings_sample import prepare
from tests.helpers.services.minutes_generation import flat, held


def test_blank_attendance_sheet_lists_proxies_on_the_row_of_their_holder(app: Application) -> None:
    sample = prepare(app)
    members = sample.members
    app.proxies.record(
        RecordProxy(meeting_id=sample.meeting_id, giver_id=members["Perdue"], holder_id=members["Abeille"])
    )

    sheet = app.meetings.attendance_sheet(sample.meeting_id)
    rows = {row.name: row for row in sheet.rows}
    assert (rows["Abeille Data"].detail, rows["Abeille Data"].proxies, rows["Abeille Data"].votes) == (
        "Claire Aubert",
        "Pouvoir de Société Perdue",
        "2",
    )
    assert rows["Société Perdue"].note == "pouvoir donné à Abeille Data (Claire Aubert)"
    assert "L’Amie du numérique" not in rows
    assert dict(sheet.totals)["Voix"] == ""


def test_the_list_of_decisions_fits_one_page(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    file = io.BytesIO()
    assert app.minutes.print_decisions(meeting, file) == 1
    text = flat(" ".join(texts(file.getvalue())))
    for phrase in ("Relevé de décisions", "adoptée à l’unanimité", "2027-CA-06-01", "Envoyer le barème"):
        assert phrase in text, phrase
    assert "Responsable" not in text


def test_the_extract_has_the_chosen_resolutions_and_no_other(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    with app.store.write("Texts") as unit:
        for resolution in unit.session.query(Resolution):
            resolution.text = f"Texte entier de la résolution {resolution.number}."

    file = io.BytesIO()
    app.minute_book.print_extract(meeting, (2, 4), file, name="Inès Carlier", quality="La secrétaire")
    text = flat(" ".join(texts(file.getvalue())))
    for phrase in (
        "Extrait du compte rendu de la réunion du conseil d’administration",
        "Deuxième résolution",
        "Texte entier de la résolution 2.",
        "adoptée par 15 voix pour et une contre",
        "Quatrième résolution",
        "Pour extrait certifié conforme",
        "Fait à Clermont-Ferrand, le 17 juin 2027.",
        "La secrétaire",
        "Inès Carlier",
    ):
        assert phrase in text, phrase
    assert "Première résolution" not in text
    assert "résolution 3" not in text


@pytest.mark.parametrize("numbers", [(9,), ()], ids=["unknown resolution", "no resolution"])
def test_an_extract_needs_an_existing_resolution(app: Application, clock: FixedClock, numbers: tuple[int, ...]) -> None:
    meeting = held(app, clock)
    with pytest.raises(NoSuchResolutionError):
        app.minute_book.print_extract(meeting, numbers, io.BytesIO())


def test_resolution_ballots_are_printed_once_per_voter_without_names(app: Application) -> None:
    sample = prepare(app)
    with app.store.write("A resolution") as unit:
        unit.add(Resolution(meeting_id=sample.meeting_id, number=1, title="Comptes 2026", text="Approuvés."))

    file = io.BytesIO()
    assert app.minutes.print_resolution_ballots(sample.meeting_id, file) == 1
    text = flat(" ".join(texts(file.getvalue())))
    assert text.count("Première résolution : Comptes 2026") == 4
    assert text.count("Ce bulletin vaut 1 voix.") == 4
    assert text.count("Abstention") == 4
    assert "Abeille" not in text
    assert "Aubert" not in text


def test_election_ballots_give_the_seats_and_the_maximum_number_of_names(app: Application) -> None:
    sample = prepare(app)
    with app.store.write("An election") as unit:
        meeting = unit.get(Meeting, sample.meeting_id)
        election = unit.add(
            Election(
                meeting_id=meeting.id,
                committee_id=meeting.committee_id,
                title="Élection de trois administrateurs",
                seats=3,
                kind=ElectionKind.SEVERAL,
            )
        )
        for rank, name in enumerate(("Hélène Fournier", "Karim Khelifi", "Odette Roy", "Paul Œuvrard"), start=1):
            unit.add(Candidate(election_id=election.id, name=name, organisation="Abeille Data", position=rank))
        winner = unit.session.query(Candidate).filter_by(name="Odette Roy").one()
        winner.person_id = sample.members["Doyenne"]
        winner.elected_in = 1
        election_id = election.id

    file = io.BytesIO()
    app.minutes.print_ballots(election_id, file)
    text = flat(" ".join(texts(file.getvalue())))
    assert text.count("2 postes à pourvoir · 2 noms au maximum · 1 voix") == 4
    assert text.count("Karim Khelifi, Abeille Data") == 4
    assert "Odette Roy" not in text
    assert "Un bulletin avec plus de 2 noms est nul" in text
