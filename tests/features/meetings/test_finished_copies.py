"""Test that extracts, Word copies and the documents for the prefecture quote the finished minutes."""

import io
import re
from dataclasses import replace
from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.features.association.commands import UpdateAssociation
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.meetings.minutes.documents.certified_extract import (
    build_certified_extract,
    list_optional_paragraphs,
)
from secretariat.features.meetings.rules.states import MinutesKind
from secretariat.features.meetings.voting.commands import RecordElection, StatedCandidate
from secretariat.features.members.commands import EditMember
from tests.helpers.assemblies.papers import read_pdf
from tests.helpers.services.holding import name_chair, write_notes
from tests.helpers.services.paper_assembly import (
    PaperAssembly,
    correct_date,
    read_extract,
    read_pack,
    read_word_copy,
    type_up_assembly,
)

pytestmark = pytest.mark.gate


@pytest.fixture
def assembly(app: Application) -> PaperAssembly:
    return type_up_assembly(app)


def rename_association_and_people(app: Application) -> None:
    detail = app.association.detail()
    app.association.update_association(
        UpdateAssociation(
            version=detail.version,
            territory=detail.territory,
            name="Les Autres",
            street="1 rue Neuve",
            city=detail.city,
        )
    )
    for officer in app.committees.officers(date(2026, 7, 1)):
        app.members.edit_member(EditMember(party_id=officer.person_id, version=None, last_name="Mariée"))


def test_an_extract_quotes_a_decision_that_had_no_vote_and_nothing_else_of_the_text(
    app: Application, assembly: PaperAssembly
) -> None:
    text = "Un débat privé.\n\nDécision : ouvrir un compte.\n\nDécision : louer le piano."
    app.minutes.save_text(assembly.id, None, text)
    app.minute_book.finish(assembly.id)
    account, _piano = app.minute_book.extract_choices(assembly.id).decisions

    app.minute_book.print_extract(assembly.id, (), file := io.BytesIO(), decisions=[account])

    extract = read_pdf(file.getvalue())
    assert "5 membres présents" in extract
    assert "Décision : Ouvrir un compte." in extract
    assert [word for word in ("privé", "piano", "900 euros") if word in extract] == []


def test_an_extract_carries_the_text_before_the_first_title_and_the_ticked_paragraphs(
    app: Application, assembly: PaperAssembly
) -> None:
    text = "Le quorum manque.\n\n## 1. Budget\n\nAvant.\n\nSecret.\n\n{{vote 1}}\n\nAprès.\n\n{{election 1}}"
    app.minutes.save_text(assembly.id, None, text)
    app.minute_book.finish(assembly.id)
    offered = {row.text: row for row in list_optional_paragraphs(app.minute_book.extract_choices(assembly.id))}
    assert list(offered)[1:] == ["Avant.", "Secret.", "Après."]

    file = io.BytesIO()
    app.minute_book.print_extract(assembly.id, (1,), file, paragraphs=[offered["Après."], offered["Avant."]])

    assert re.search(
        r"5 membres présents\. Le quorum manque\. Budget Avant\. Résolution.* Après\.", read_pdf(file.getvalue())
    )
    assert "Secret" not in read_pdf(file.getvalue())
    assert "Le quorum manque." in read_pack(app, assembly.id)[2]
    assert any("Le quorum manque." in notice for notice in app.minute_book.build_filing_pack(assembly.id).missing)


def test_an_extract_heads_an_election_with_its_own_title_rather_than_another_subject(
    app: Application, assembly: PaperAssembly
) -> None:
    app.minutes.save_text(assembly.id, None, "## 1. Budget\n\n{{vote 1}}\n\n## 2. Questions diverses\n\n{{election 1}}")

    extract = read_extract(app, assembly.id, 1)

    assert "Questions diverses" not in extract
    assert extract.count("Élection du bureau") == 1


def test_renaming_the_association_and_people_changes_no_copy_of_finished_minutes(
    app: Application, assembly: PaperAssembly
) -> None:
    detail = app.association.detail()
    app.association.update_association(
        UpdateAssociation(version=detail.version, territory=detail.territory, name=detail.name, street="2 rue Vieille")
    )
    app.minute_book.finish(assembly.id)
    copies = [read_word_copy(app, assembly.id), *read_pack(app, assembly.id)[1:]]

    rename_association_and_people(app)

    # Only the president who certifies the extract and the list today signs under her new name.
    for index in (-2, -1):
        before, _name, after = copies[index].rpartition("Anne Bubert")
        copies[index] = f"{before}Anne Mariée{after}"

    guide, *documents = read_pack(app, assembly.id)
    assert [read_word_copy(app, assembly.id), *documents] == copies
    assert "Anne Mariée" in guide


def test_an_unfinished_correction_changes_no_copy_and_blocks_the_filing_pack_once_facts_change(
    app: Application, assembly: PaperAssembly
) -> None:
    app.minute_book.finish(assembly.id)
    copies = (read_word_copy(app, assembly.id), read_extract(app, assembly.id, 1))
    pack = read_pack(app, assembly.id)

    app.minute_book.correct(assembly.id)
    app.minutes.save_text(assembly.id, None, "Un autre texte.")
    assert read_pack(app, assembly.id) == pack

    correct_date(app, assembly.id, date(2025, 11, 20))
    app.minutes.remove_block(assembly.id, "vote 1")
    assert (read_word_copy(app, assembly.id), read_extract(app, assembly.id, 1)) == copies
    with pytest.raises(UserError, match="correction"):
        read_pack(app, assembly.id)


def test_meeting_notes_are_quoted_as_finished(app: Application, assembly: PaperAssembly) -> None:
    meeting_id = write_notes(app, date(2026, 4, 1), "Un débat privé.")
    treasurer = StatedCandidate(person=assembly.people[2], offices=(MandateFunction.TREASURER,))
    app.voting.record_election(
        RecordElection(meeting_id=meeting_id, committee_id=CommitteeKind.BUREAU, candidates=(treasurer,))
    )
    app.minute_book.finish(meeting_id)
    copy = read_word_copy(app, meeting_id)

    rename_association_and_people(app)

    extract = read_extract(app, meeting_id)
    assert "Présent (1) : Anne Bubert" in extract
    assert "Anne Cubert" in extract
    assert "privé" not in extract
    assert read_word_copy(app, meeting_id) == copy


def test_an_extract_opens_like_the_minutes(app: Application, assembly: PaperAssembly) -> None:
    app.minute_book.finish(assembly.id)

    extract = read_extract(app, assembly.id, 1)
    assert extract.count("Extrait du procès-verbal") == 1
    assert "se sont réunis en assemblée générale ordinaire." in extract


def test_a_chair_who_takes_the_minutes_is_named_and_signs_once(app: Application, assembly: PaperAssembly) -> None:
    name_chair(app, assembly.id, "Anne Aubert", "Anne Aubert")
    app.minute_book.finish(assembly.id)

    minutes = read_pack(app, assembly.id)[1]
    assert "présidée par Anne Aubert, qui en assure aussi le secrétariat." in minutes
    assert minutes.count("Anne Aubert") == 2


def test_an_extract_quotes_the_whole_text_of_earlier_minutes_that_marked_no_vote(
    app: Application, assembly: PaperAssembly
) -> None:
    quoted = app.minute_book.extract_choices(assembly.id)
    earlier = replace(quoted, document=replace(quoted.document, body="Quinze présents votent le budget."))

    extract = build_certified_extract(
        earlier,
        [replace(quoted.votes[0], text="")],
        kind=MinutesKind.MINUTES,
        source_note="",
        signing_line="",
        signatories=(),
    )

    assert "Quinze présents votent le budget." in extract.body
    assert "900 euros" not in extract.body
