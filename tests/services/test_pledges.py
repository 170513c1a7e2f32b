"""Charters and manifestos: versions, signatures, who is asked again, and what may be published."""

from __future__ import annotations

import io
import json
from collections.abc import Callable
from datetime import date, timedelta
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy import delete

from secretariat.application import Application
from secretariat.base.errors import Invalid, Refusal, StaleRecord
from secretariat.members.commands import AddMember, NewMember
from secretariat.members.records import Consent
from secretariat.members.rules import Channel, Purpose
from secretariat.pledges.commands import NoteApproach, SavePledge, SaveSignature, SignTogether, WithdrawSignature
from secretariat.pledges.phrases import tally
from secretariat.pledges.rows import SignatoryLine
from secretariat.pledges.rules import Commitment, PledgeKind
from tests.helpers.seats import elsewhere
from tests.services.newsletter_sample import CANDIDATE, MAN, PAPER, WOMAN, members
from tests.services.privacy_sample import known, leave, left_in_tables
from tests.services.test_convocations import text_of

pytestmark = pytest.mark.both_databases

FIRST, SECOND, TODAY = date(2026, 1, 10), date(2027, 1, 15), date(2027, 6, 1)


def plain(text: str) -> str:
    return " ".join(text.split())


def write(app: Application, pledge_id: int | None = None, **told: Any) -> int:
    usual = {"title": "Charte", "text": "Nous payons à temps.", "dated_on": FIRST}
    usual |= {"text": "Nous payons à temps.\nNous réparons.", "dated_on": SECOND} if pledge_id else {}
    return app.pledges.save_pledge(SavePledge(id=pledge_id, **usual | told))


def sign(app: Application, pledge_id: int, party_id: int | None = None, **told: Any) -> int:
    return app.pledges.save_signature(
        SaveSignature(pledge_id=pledge_id, party_id=party_id, **{"signed_on": SECOND} | told)
    )


def lines(app: Application, pledge_id: int, on: date | None = None) -> dict[str, SignatoryLine]:
    return {each.name: each for each in app.pledges.sheet(pledge_id, on).lines}


def printed(make: Callable[..., object], pledge_id: int, *more: Any) -> str:
    make(pledge_id, page := io.BytesIO(), *more)
    return plain(text_of(page))


def test_a_charter_of_184_members_passes_to_its_second_version(app: Application) -> None:
    """TV-NET-09: who signed which, who must be asked, and the letter leaves by the outbox."""
    members(app)
    app.members.add_members_in_bulk(
        [
            NewMember(category_id=1, name=f"Société {rank:03}", email=f"a@s{rank}.example", joined_on=date(2020, 1, 1))
            for rank in range(181)
        ]
    )
    charter = write(app)
    ids = tuple(each.id for each in app.pledges.sheet(charter).lines)
    app.pledges.sign_together(SignTogether(pledge_id=charter, line_ids=ids[:150], signed_on=FIRST, is_public=True))
    write(app, charter)
    assert len(app.pledges.sheet(charter).to_ask) == 184
    assert app.pledges.sign_together(SignTogether(pledge_id=charter, line_ids=ids[40:161], signed_on=TODAY)) == 121

    sheet = app.pledges.sheet(charter)
    assert plain(tally(sheet)) == "121 signataires sur 184 (65,8 %)"
    signed = [[each.number for each in line.signatures] for line in sheet.lines]
    assert signed == [[1]] * 40 + [[2, 1]] * 110 + [[2]] * 11 + [[]] * 23
    assert [each.id for each in sheet.to_ask] == [*ids[:40], *ids[161:]]

    letters = app.pledge_papers.requests(charter)
    chosen = {each.party_id: (each.channel,) for each in letters.addressees if each.aside is None}
    mailing = app.write_out(letters, chosen, enclosures=["sheet"], held_s=0)
    assert not any(each.asked_on for each in app.pledges.sheet(charter).lines), "written is not sent"
    assert {each.id for each in app.pledges.sheet(charter).lines if each.is_leaving} == chosen.keys()
    app.outbox.record_left(mailing)
    assert not any(each.is_leaving for each in app.pledges.sheet(charter).lines)
    sent = {row.party_id: row for row in app.outbox.messages(mailing)}
    assert (
        sent.keys()
        == {*ids[:40], *ids[161:]}
        == {each.id for each in app.pledges.sheet(charter).lines if each.asked_on}
    )
    again, first, posted = (app.outbox.content(sent[each].id) for each in (ids[0], ids[-1], ids[2]))
    assert "Le 10 janvier 2026, vous avez signé la version 1" in plain(again.text)
    assert (plain(first.subject), "vous avez signé" in first.text) == ("À signer : Charte", False)
    assert f"{WOMAN} s’engage à respecter la charte, version 2" in plain(text_of(io.BytesIO(again.files[0].content)))
    assert posted.channel is Channel.PAPER
    assert f"{PAPER} s’engage" in printed(
        lambda _id, page: letters.write_pages(page, letters.addressees[2:3], ["sheet"]), 0
    )
    assert all(each.aside for each in app.pledge_papers.requests(charter).addressees), "nobody is asked twice"


def test_a_correction_is_no_version_and_a_version_is_undone_in_one_step(app: Application) -> None:
    """NET-42"""
    ids, charter = members(app), write(app)
    sign(app, charter, ids[WOMAN])
    write(app, charter, text="Nous payons à l’heure.", dated_on=FIRST, is_correction=True)
    assert [each.text for each in app.pledges.pledges()[0].editions] == ["Nous payons à l’heure."]
    assert lines(app, charter)[WOMAN].commitment is Commitment.SIGNED
    write(app, charter, dated_on=TODAY)
    assert lines(app, charter)[WOMAN].commitment is Commitment.OUTDATED
    assert "à l’heure" in printed(app.pledge_papers.write_sheets, charter, (), 1)
    app.undo()
    assert lines(app, charter)[WOMAN].commitment is Commitment.SIGNED


def test_two_seats_do_not_make_the_same_version_twice(app: Application) -> None:
    members(app)
    charter = write(app)
    seen = app.pledges.pledges()[0].version
    with elsewhere(app) as colleague:
        write(colleague, charter)
    with pytest.raises(StaleRecord):
        write(app, charter, version=seen, text="Autre chose.")


def test_signatories_are_counted_as_they_were_on_a_day(app: Application) -> None:
    ids, charter = members(app), write(app)
    sign(app, charter, ids[WOMAN], signed_on=date(2026, 3, 1))
    sign(app, charter, ids[MAN], signed_on=date(2026, 9, 1))
    leave(app, ids[MAN], date(2026, 12, 1))
    write(app, charter)
    days = (date(2025, 12, 31), date(2026, 6, 1), date(2026, 10, 1), date(2026, 12, 31), SECOND)
    assert [[each.name for each in app.pledges.signatories(on)] for on in days] == [
        [],
        [WOMAN],
        [WOMAN, MAN],
        [WOMAN],
        [],
    ]
    assert MAN not in [each.name for each in app.pledges.sheet(charter).to_ask]


def test_who_withdrew_is_neither_published_nor_asked_and_may_sign_again(app: Application) -> None:
    ids, charter = members(app), write(app)
    app.pledges.withdraw(
        WithdrawSignature(id=sign(app, charter, ids[WOMAN], is_public=True), withdrawn_on=date(2027, 3, 1))
    )
    line = lines(app, charter)[WOMAN]
    assert (line.commitment, line.is_published, line.is_to_ask) == (Commitment.WITHDRAWN, False, False)
    with pytest.raises(Invalid, match="plus ancienne"):
        app.pledges.sign_together(SignTogether(pledge_id=charter, line_ids=(ids[WOMAN],), signed_on=SECOND))
    with pytest.raises(Invalid, match="donnée après"):
        sign(app, charter, ids[WOMAN], id=line.signatures[0].id, signed_on=TODAY)
    sign(app, charter, ids[WOMAN], signed_on=TODAY)
    assert [(line.commitment, len(line.signatures)) for _text, line in app.pledges.of_party(ids[WOMAN])] == [
        ("signed", 2)
    ]


def test_what_cannot_have_happened_is_refused_where_it_was_typed(app: Application) -> None:
    ids, charter = members(app), write(app)
    kept, later, pledges = sign(app, charter, ids[WOMAN]), TODAY + timedelta(days=1), app.pledges
    together = {"pledge_id": charter, "signed_on": TODAY}
    wrong: list[tuple[str, str, Callable[[], object]]] = [
        ("title", "titre", lambda: write(app, title=" ")),
        ("text", "dépasse", lambda: write(app, text="x" * 20_001)),
        ("dated_on", "à venir", lambda: write(app, dated_on=later)),
        ("dated_on", "plus ancienne", lambda: write(app, charter, dated_on=date(2025, 1, 1))),
        ("dated_on", "plus récente", lambda: write(app, charter, dated_on=TODAY, is_correction=True)),
        ("text", "Sans nouvel engagement", lambda: write(app, charter, text=" Nous payons  à temps.")),
        ("kind", "garde son type", lambda: write(app, charter, kind=PledgeKind.MANIFESTO)),
        ("name", "déjà signé", lambda: sign(app, charter, ids[WOMAN], signed_on=TODAY)),
        ("name", "déjà signé", lambda: sign(app, charter, name="SAS Abeille-Data")),
        ("name", "réservé aux adhérents", lambda: sign(app, charter, name="Club du Port")),
        ("name", "réservé aux adhérents", lambda: sign(app, charter, ids[CANDIDATE])),
        ("name", "Saisissez le nom", lambda: sign(app, charter)),
        ("number", "pas de version 2", lambda: sign(app, charter, ids[MAN], number=2)),
        ("signed_on", "à venir", lambda: sign(app, charter, ids[MAN], signed_on=later)),
        ("signed_on", "signée avant", lambda: sign(app, charter, ids[MAN], signed_on=date(2025, 1, 1))),
        ("is_signer_public", "les deux", lambda: sign(app, charter, ids[MAN], is_signer_public=True)),
        ("withdrawn_on", "retirée avant", lambda: pledges.withdraw(WithdrawSignature(id=kept, withdrawn_on=FIRST))),
        ("withdrawn_on", "à venir", lambda: pledges.withdraw(WithdrawSignature(id=kept, withdrawn_on=later))),
        (
            "made_on",
            "à venir",
            lambda: pledges.note_approach(NoteApproach(pledge_id=charter, made_on=later, made_by="A", official="B")),
        ),
        ("", "déjà signé", lambda: pledges.sign_together(SignTogether(line_ids=(ids[WOMAN],), **together))),
        (
            "",
            "plus adhérent",
            lambda: pledges.sign_together(SignTogether(line_ids=(ids[MAN], ids[CANDIDATE]), **together)),
        ),
        ("", "elle reste", lambda: pledges.remove_edition(charter)),
        ("", "Aucun signataire", lambda: app.pledge_papers.write_wall(charter, io.BytesIO())),
        ("", "notez d’abord", lambda: app.pledge_papers.write_certificates(charter, io.BytesIO(), [ids[MAN]])),
        ("", "se termine par", lambda: app.pledge_papers.write_for_site(charter, Path("liste.exe"))),
    ]
    before = app.history(limit=1)
    for field, words, do in wrong:
        with pytest.raises(Refusal) as refused:
            do()
        assert words in plain(str(refused.value.errors[field] if field else refused.value))  # type: ignore[attr-defined]
    assert app.history(limit=1) == before


def test_a_version_that_nobody_signed_is_removed_and_the_last_one_with_its_text(app: Application) -> None:
    members(app)
    charter = write(app, write(app))
    app.pledges.remove_edition(charter)
    assert app.pledges.pledges()[0].edition.number == 1
    app.pledges.remove_edition(charter)
    assert app.pledges.pledges() == ()


def test_others_sign_a_manifesto_are_asked_again_and_are_one_with_the_member_that_they_become(app: Application) -> None:
    members(app)
    manifesto = write(app, kind=PledgeKind.MANIFESTO)
    sign(app, manifesto, name="Club du Port", email="bureau@port.example", signer="Maëlle Roche")
    write(app, manifesto, kind=PledgeKind.MANIFESTO)
    letters = app.pledge_papers.requests(manifesto)
    club = next(each for each in letters.addressees if each.name == "Club du Port")
    text = str(letters.letter(club, by_email=True).parts)
    assert (club.email, "vous avez signé" in text, "adhérent" in text) == ("bureau@port.example", True, False)
    app.pledges.sign_together(SignTogether(pledge_id=manifesto, line_ids=(club.party_id,), signed_on=TODAY))
    assert plain(tally(app.pledges.sheet(manifesto))) == "1 signataire (adhérents : 0)"
    joined = app.members.add_member(AddMember(category_id=1, name="Club du Port SAS"))
    assert [(each.id, len(each.signatures)) for each in app.pledges.sheet(manifesto).signatories] == [(joined, 2)]
    assert app.pledges.of_party(joined)[0][1].is_signatory


def test_a_person_signs_a_manifesto_with_express_consent_and_can_be_erased(app: Application, tmp_path: Path) -> None:
    """NET-43"""
    members(app)
    manifesto = write(app, kind=PledgeKind.MANIFESTO)
    her = {"name": "Ysaline Quervel", "is_person": True, "email": "yq@ailleurs.example"}
    with pytest.raises(Invalid) as refused:
        sign(app, manifesto, **her)
    assert "opinion" in str(refused.value.errors["has_consented"])
    (proof := tmp_path / "feuille.txt").write_text("Signé : Ysaline Quervel", encoding="utf-8")
    app.pledges.keep_proof(sign(app, manifesto, **her, has_consented=True), proof)
    (line,) = app.pledges.sheet(manifesto).signatories
    assert app.pledges.file(line.signatures[0].digest or "") == ("feuille.txt", proof.read_bytes())
    assert app.pledges.signatories(TODAY) == (), "the report counts organisations"
    assert left_in_tables(app, ("Quervel", "yq@ailleurs"))
    app.anonymise([known(app, "Ysaline Quervel").id])
    assert not left_in_tables(app, ("Quervel", "yq@ailleurs"))


def test_only_what_was_allowed_is_published(app: Application, tmp_path: Path) -> None:
    """NET-43: on the wall and for the site alike, in the order of names without their legal form."""
    ids, text = members(app), write(app, is_open=True)
    sign(app, text, ids[WOMAN], signer="Claire Aubert", capacity="gérante", is_public=True, is_signer_public=True)
    sign(app, text, ids[MAN], signer="Hugo Odin", is_public=True)
    sign(app, text, ids[PAPER], signer="Paul Orme")
    sign(app, text, name="SARL Brume <script>", email="secret@brume.example", is_public=True)
    told = {"wall": printed(app.pledge_papers.write_wall, text)}
    for ending in ("html", "json", "csv"):
        file = tmp_path / f"site.{ending}"
        assert app.pledge_papers.write_for_site(text, file) == 3
        told[ending] = plain(file.read_text(encoding="utf-8-sig"))
    for each in told.values():
        assert each.index(WOMAN) < each.index("Claire Aubert, gérante") < each.index("Brume") < each.index("Écume")
        assert not [hidden for hidden in ("Odin", "Orme", "secret@") if hidden in each]
    assert "<script>" not in told["html"]
    assert json.loads(told["json"])["count"] == 4
    assert all(each in told["wall"] for each in ("Version 1 du 10 janvier 2026", "4 signataires", "n’est pas nommé"))
    said = printed(app.pledge_papers.write_certificates, text, [ids[WOMAN]])
    assert f"{WOMAN} a signé le 15 janvier 2027" in said
    assert "donnée par Claire Aubert, gérante" in said


def test_a_long_wall_loses_no_name(app: Application) -> None:
    members(app)
    names = [f"Compagnie {rank:03} {'des ateliers réunis ' * (rank % 3)}".strip() for rank in range(400)]
    app.members.add_members_in_bulk([NewMember(category_id=1, name=each) for each in names])
    charter = write(app)
    ids = tuple(each.id for each in app.pledges.sheet(charter).lines)
    app.pledges.sign_together(SignTogether(pledge_id=charter, line_ids=ids, signed_on=TODAY, is_public=True))
    wall = printed(app.pledge_papers.write_wall, charter)
    assert [wall.count(each[:13]) for each in names] == [1] * 400


def test_the_threshold_of_the_hatvp_is_warned_of_at_eight_and_passed_at_eleven(app: Application) -> None:
    """NET-44"""
    members(app)
    manifesto, seen = write(app, kind=PledgeKind.MANIFESTO), []
    for rank in range(11):
        last = app.pledges.note_approach(
            NoteApproach(pledge_id=manifesto, made_on=TODAY, made_by="Léa", official=str(rank))
        )
        seen.append(((found := app.pledges.lobbying()).is_near, found.is_over))
    assert seen == [(False, False)] * 7 + [(True, False)] * 3 + [(True, True)]
    assert found.declare_by == date(2028, 3, 31)
    app.pledges.remove_approach(last)
    assert not app.pledges.lobbying().is_over


def test_a_leave_that_was_taken_back_in_the_record_ends_the_publication(app: Application) -> None:
    ids, text = members(app), write(app)
    early, _late = sign(app, text, ids[WOMAN], is_public=True), sign(app, text, ids[MAN], is_public=True)
    with app.store.write("Sample") as unit:
        for name, day in ((WOMAN, TODAY), (MAN, FIRST)):
            unit.session.execute(delete(Consent).filter_by(party_id=ids[name], purpose=Purpose.PUBLICATION))
            unit.add(Consent(party_id=ids[name], purpose=Purpose.PUBLICATION, given_on=FIRST, withdrawn_on=day))
    sheet = app.pledges.sheet(text)
    assert ([each.name for each in sheet.published], len(sheet.signatories)) == ([MAN], 2)
    with pytest.raises(Invalid) as refused:
        sign(app, text, ids[WOMAN], id=early, is_public=True)
    assert set(refused.value.errors) == {"is_public"}
