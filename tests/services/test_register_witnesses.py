"""MEETINGS-14: whoever writes a sealed minute and the whole chain again is found out by any paper that left before."""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterator
from contextlib import closing
from datetime import time
from pathlib import Path

import pypdf
import pytest

from secretariat.application import Application
from secretariat.association.rules import MeetingKind
from secretariat.base.apart import kept
from secretariat.base.clock import FixedClock
from secretariat.base.settings import Settings
from secretariat.bootstrap import open_association
from secretariat.interchange.shapes import UnreadableFile
from secretariat.interchange.time_stamps import read_stamp
from secretariat.meetings.commands import SaveMeeting, SaveMinutes
from secretariat.meetings.register.reads import last_seal
from secretariat.meetings.register.records import Seal
from secretariat.meetings.register.rules import SealKind, canonical, fingerprint_of
from secretariat.meetings.register.rules.witnesses import NoFingerprint
from secretariat.meetings.writing.commands import AddAnnex
from secretariat.store.attachments import keep
from tests.helpers.register import forge, seal_as_formerly, seal_minutes, send_minutes
from tests.services.test_after_the_assembly import held, next_assembly
from tests.services.test_register import change


@pytest.fixture
def target(empty_file: Path, tmp_path: Path) -> Iterator[str]:
    """A file: that is what a forger holds."""
    with kept():
        yield str(shutil.copy(empty_file, tmp_path / "test.secretariat"))


def later_minutes(app: Application) -> int:
    """Those of a bureau that met the same evening."""
    meeting = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.BUREAU, held_on=app.today, starts=time(21)))
    app.meetings.save_minutes(SaveMinutes(meeting_id=meeting, body="Texte", chaired_by="A", secretary="B"))
    app.register.sign(meeting, is_held=True)
    return meeting


def that_leave(app: Application, meeting: int, following: int, folder: Path) -> list[Path | str]:
    """An extract, a convocation on paper, and one by e-mail."""
    folder.mkdir()
    app.register.print_extract(meeting, (1,), folder / "extrait.pdf")
    app.print_convocations(app.meetings.sheet(following).reference, folder / "convocations.pdf")
    mailing = send_minutes(app, app.meetings.convocation_letters(following), count=1)
    return [folder / "extrait.pdf", folder / "convocations.pdf", *app.write_drafts(mailing, folder)]


def disagreeing(app: Application, papers: list[Path | str]) -> list[Path | str]:
    testimonies = [each for each in app.register.compare(papers).testimonies if not each.is_seat]
    return [paper for paper, each in zip(papers, testimonies, strict=True) if not each.agrees]


def test_a_forger_is_found_out_by_each_paper_that_left_once_the_minutes_were_signed_or_sealed(
    app: Application, clock: FixedClock, tmp_path: Path
) -> None:
    meeting = held(app, clock)
    signed, following = app.register.sign(meeting), next_assembly(app)
    app.register.print_minutes(meeting, tmp_path / "signé.pdf")
    (mail,) = app.write_drafts(send_minutes(app, app.register.minutes_letters(meeting), count=1), tmp_path / "PV")
    answer = tmp_path / "réponse.eml"
    answer.write_text(f"Subject: Re: PV\nContent-Type: text/plain; charset=utf-8\n\nMerci.\n> {signed.mark}\n", "utf-8")
    papers: list[Path | str] = [tmp_path / "signé.pdf", mail, answer, signed.fingerprint[:16]]
    papers += that_leave(app, meeting, following, tmp_path / "a")
    later = later_minutes(app)
    app.register.print_minutes(later, tmp_path / "suivant.pdf")
    sealed = [seal_minutes(app, each) for each in (meeting, later)]
    app.register.print_register(tmp_path / "registre.pdf")
    papers += [tmp_path / "suivant.pdf", tmp_path / "registre.pdf", *(each.fingerprint for each in sealed)]
    papers += that_leave(app, meeting, following, tmp_path / "b")
    assert app.register.compare(papers).faults == ()
    forge(app, meeting)
    assert app.register.verify() is None, "the file agrees with itself"
    assert disagreeing(app, papers) == papers


def test_a_seat_that_only_opened_the_file_finds_it_out(
    app: Application, clock: FixedClock, target: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    meeting = held(app, clock)
    app.register.sign(meeting)

    def from_another_seat() -> tuple[str, ...]:
        with monkeypatch.context() as patch:
            patch.setenv("SECRETARIAT_HOME", str(tmp_path / "treasurer"))
            other = open_association(target, Settings(), clock=clock)
            try:
                return other.register.compare().faults
            finally:
                other.let_go()

    assert from_another_seat() == ()
    forge(app, meeting)
    for _again in range(2):
        (fault,) = from_another_seat()
        assert "Cet ordinateur a vu « Procès-verbal 2027-AGO-01, signé le 17/06/2027 »" in fault.replace("\u00a0", " ")


def test_a_signature_that_was_undone_is_told_by_the_seat_and_refused_by_its_paper(
    app: Application, clock: FixedClock
) -> None:
    signed = app.register.sign(held(app, clock))
    app.undo()
    found = app.register.compare()
    assert (found.faults, "annulé depuis" in found.testimonies[-1].text) == ((), True)
    assert "signature qui a été annulée" in app.register.compare([signed.fingerprint]).verdict


def test_another_text_under_the_true_fingerprint_is_found(app: Application, clock: FixedClock, tmp_path: Path) -> None:
    """A PDF cannot hold its own digest: its pages are compared with the archived ones."""
    meeting = held(app, clock)
    app.register.sign(meeting)
    later = later_minutes(app)
    for name, each in (("true", meeting), ("other", later)):
        app.register.print_minutes(each, tmp_path / f"{name}.pdf")
    saved, altered = pypdf.PdfWriter(clone_from=tmp_path / "true.pdf"), tmp_path / "altered.pdf"
    saved.write(tmp_path / "saved again.pdf")
    saved.pages[0].merge_page(pypdf.PdfReader(tmp_path / "other.pdf").pages[0])
    saved.write(altered)
    assert disagreeing(app, [tmp_path / "saved again.pdf", altered]) == [altered]


def test_a_register_sealed_in_the_former_order_holds_goes_on_and_is_witnessed(
    app: Application, clock: FixedClock, tmp_path: Path
) -> None:
    meeting = held(app, clock)
    seal_as_formerly(app, meeting)
    before = app.register.entries()
    app.register.print_minutes(meeting, paper := tmp_path / "scellé.pdf")
    app.register.erratum(meeting, "Une précision.")
    seal_minutes(app, later_minutes(app))
    assert (app.register.entries()[:1], len(app.register.entries())) == (before, 3)
    assert [each.number for each in app.register.approval(meeting).papers] == [1, 2]
    assert app.register.compare([paper]).faults == ()
    change(app, "UPDATE minutes SET body = 'Autre' WHERE meeting_id = :meeting", meeting=meeting)
    assert "le texte du procès-verbal a été modifié" in app.register.compare([paper]).verdict


def test_the_first_erratum_to_minutes_signed_in_the_former_order_is_undone_and_made_again(
    app: Application, clock: FixedClock
) -> None:
    meeting = held(app, clock)
    app.register.sign(meeting)
    change(app, "DELETE FROM signed_paper WHERE meeting_id = :meeting", meeting=meeting)
    app.register.erratum(meeting, "Une précision.")
    app.undo()
    assert app.register.approval(meeting).papers == ()
    app.redo()
    assert (len(app.register.approval(meeting).papers), app.register.verify()) == (2, None)


def test_a_paper_without_a_fingerprint_proves_nothing_and_says_so(
    app: Application, clock: FixedClock, tmp_path: Path
) -> None:
    app.register.print_minutes(held(app, clock), draft := tmp_path / "brouillon.pdf")
    with pytest.raises(NoFingerprint, match="numérisé"):
        app.register.compare([draft])
    draft.write_bytes(draft.read_bytes()[:300])
    for paper in (draft, tmp_path / "absent.pdf"):
        with pytest.raises(UnreadableFile):
            app.register.compare([paper])


def test_a_file_with_an_old_time_stamp_still_opens_and_verifies(
    app: Application, clock: FixedClock, target: str, tmp_path: Path
) -> None:
    meeting, stamp = held(app, clock), tmp_path / "registre.tsr"
    fingerprint = seal_minutes(app, meeting).fingerprint
    # The signature of the authority is not checked, so the sample can be given the digest of this register.
    sample = (Path(__file__).parents[1] / "interchange" / "stamp.tsr").read_bytes()
    sample_digest = read_stamp(sample)
    assert sample_digest is not None
    stamp.write_bytes(sample.replace(bytes.fromhex(sample_digest), bytes.fromhex(fingerprint)))
    bureau = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.BUREAU, held_on=app.today, starts=time(21)))
    app.meetings.save_minutes(SaveMinutes(meeting_id=bureau, body="Texte", chaired_by="A", secretary="B"))
    app.writing.add_annex(
        AddAnnex(meeting_id=bureau, title="Horodatage", file_name=stamp.name, content=stamp.read_bytes())
    )
    app.register.sign(bureau, is_held=True)
    app.close()
    with closing(open_association(target, Settings(), clock=clock)) as reopened:
        assert reopened.register.verify() is None
        assert disagreeing(reopened, [stamp]) == []
        forge(reopened, meeting)
        assert disagreeing(reopened, [stamp]) == [stamp]


@pytest.mark.parametrize("kind", list(SealKind))
@pytest.mark.parametrize("is_former", [False, True])
def test_pages_that_nobody_signed_are_found_though_their_seal_follows_the_last_one(
    app: Application, clock: FixedClock, kind: SealKind, is_former: bool
) -> None:
    meeting = held(app, clock)
    if is_former:
        seal_as_formerly(app, meeting)
        if kind is SealKind.ERRATUM:
            app.register.erratum(meeting, "Lire 16.")
    else:
        seal_minutes(app, meeting)
    assert app.register.verify() is None
    with app.store.write("Forged") as unit:
        last, number = last_seal(unit.session), unit.take_number("register")
        assert last is not None
        digest = keep(unit.session, b"%PDF forged", file_name="a.pdf", media_type="application/pdf")
        changed = {"format": 1, "kind": kind.value, "number": number, "pdf": digest, "previous_pdf": last.pdf_digest}
        content = canonical(json.loads(last.content) | changed)
        unit.add(
            Seal(
                number=number,
                meeting_id=meeting,
                kind=kind,
                title=last.title,
                content=content,
                pdf_digest=digest,
                previous=last.fingerprint,
                fingerprint=fingerprint_of(last.fingerprint, content),
                sealed_at=last.sealed_at,
            )
        )
    broken = app.register.verify()
    assert broken is not None
    assert broken.number == number
