"""Hold the meetings that the demonstration leaves out, and correct minutes."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime, time, timedelta
from pathlib import Path

from old_version import REVISION, OldVersion, find
from samples import make_pdf, typed
from step_list import step

AGENDA_ITEMS = "meeting_agenda_item" if REVISION >= "0096" else "agenda_item"
OFFICERS = {"chaired_by": "Dominique Signataire", "secretary": "Camille Exemple"}


def _convene(old: OldVersion, kind: str, day: date, name: str) -> tuple[int, list[int]]:
    """Convene a meeting with one item, and return its id and its voters."""
    column = "committee_id" if REVISION >= "0096" else "body_id"
    committee_id = old.read_value(f"SELECT {column} FROM meeting WHERE kind = '{kind}'")
    meeting_id = old.do(
        "save_meeting",
        kind=kind,
        held_on=day,
        starts=time(18),
        title=typed(name),
        room=typed(f"salle, {name}"),
        street="8, place des Ateliers",
        postcode="79000",
        city="Niort",
        with_typical_agenda=False,
        **{column: committee_id},
    )
    old.do(
        "save_agenda_item",
        meeting_id=meeting_id,
        title=typed(f"point, {name}"),
        details=typed(f"détails du point, {name}"),
        presenter=typed(f"rapporteur, {name}"),
    )
    old.do("Meetings.convene", meeting_id, on=day - timedelta(days=25))
    return meeting_id, [entry.party_id for entry in old.do("Meetings.roll", meeting_id).entries if entry.may_vote]


def _hold_live(old: OldVersion, day: date, name: str) -> int:
    """Hold an assembly live, with everything that a sitting could record."""
    meeting_id, voters = _convene(old, "ordinary", day, name)
    start = datetime.combine(day, time(17), UTC)
    minutes = (start + timedelta(minutes=count) for count in range(100))

    def say(subject: str) -> str:
        return typed(f"{subject}, {name}")

    def add_resolution(subject: str, **fields: object) -> int:
        texts = {"title": say(subject), "text": say(f"texte, {subject}"), "explanation": say(f"motif, {subject}")}
        return old.do("save_resolution", meeting_id=meeting_id, **texts, **fields)

    def count(resolution_id: int, **tally: object) -> None:
        old.do("record_counts", resolution_id=resolution_id, counts=[{"tally": tally}])
        old.do("proclaim", resolution_id, next(minutes), explanation=say(f"écart des voix {resolution_id}"))

    amended_id = add_resolution("résolution amendée")
    called_id = add_resolution("appel nominal", method="roll_call")
    dropped_id = add_resolution("résolution écartée")
    old.type_into("resolution", amended_id, article=say("article"))

    received = {"meeting_id": meeting_id, "dated_on": day - timedelta(days=9), "received_at": start - timedelta(days=8)}
    instructions = {str(amended_id): "against", "": say("consigne du pouvoir")}
    old.do("Prox.record", giver_id=voters[-1], holder_id=voters[1], instructions=instructions, **received)
    old.do("Prox.record", giver_id=voters[-2], holder_id=voters[2], **received)
    old.do("Prox.withdraw", old.read_value("SELECT max(id) FROM proxy"), say("retrait du pouvoir"))
    for giver_id in voters[-7:-3]:  # until the holder has too many
        proxy = old.do("Prox.record", giver_id=giver_id, holder_id=voters[6], **received)
        if proxy.standing == "to_reassign":
            old.do("Prox.assign|give", proxy.id, voters[3])
            break
    old.do("correct_roll", meeting_id=meeting_id, party_id=voters[-3], may_vote=False, reason=say("liste corrigée"))

    present = voters[:16]
    arrivals = [{"meeting_id": meeting_id, "party_id": party_id, "at": start} for party_id in present]
    arrivals[0] |= {"person": say("représentant"), "card": "carte 42"}
    old.do("check_in_all", meeting_id, arrivals)
    guest = {"name": "Maé Invitée", "organisation": say("organisme de l’invitée"), "title": say("titre de l’invitée")}
    old.do("Meetings.record_presence", meeting_id=meeting_id, presence="present", **guest)
    old.do("open_meeting|open_sitting", meeting_id=meeting_id, tellers=say("scrutateurs"), at=next(minutes), **OFFICERS)
    old.do("take_note", meeting_id=meeting_id, text=say("note de séance"))

    if REVISION > "0004":
        old.do("amend", amended_id, say("texte amendé"), say("auteur de l’amendement"))
        old.do("mark_not_put_to_vote|not_put", dropped_id, say("motif de l’abandon"))
    old.do("recuse", amended_id, present[5], say("motif du déport"))
    old.do("open_vote", amended_id, next(minutes))
    count(amended_id, for_count=12, against_count=2)

    old.do("Sitting|Live.pause", meeting_id, next(minutes))
    old.do("Sitting|Live.resume", meeting_id, next(minutes))
    old.do("change_officers", meeting_id=meeting_id, chaired_by="Eden Relève", secretary="Lou Relève", at=next(minutes))
    old.do("open_vote", called_id, next(minutes))
    old.do(
        "record_named_votes", resolution_id=called_id, choices=dict.fromkeys(present, "for") | {present[3]: "against"}
    )
    old.do("proclaim", called_id, next(minutes), explanation=say("écart de l’appel"))

    if REVISION in ("0026", "0041"):
        question = {"way": "versions", "proposals": [say("version A"), say("version B")]}
        versions_id = add_resolution("vote entre deux textes", question=question)
        old.do("open_vote", versions_id, next(minutes))
        count(versions_id, boxes={"A": 11, "B": 4})

    secret_id = add_resolution("vote secret", method="secret")
    old.do("open_vote", secret_id, next(minutes))
    old.do("mark_voted", resolution_id=secret_id, party_ids=present)
    count(secret_id, for_count=10, against_count=3, blank_count=1)

    old.do("check_out", meeting_id=meeting_id, party_id=present[-1], holder_id=present[4], at=next(minutes))
    old.do("close_meeting|close_sitting", meeting_id, next(minutes))
    old.do("save_decision", meeting_id=meeting_id, text=say("décision"), responsible=say("responsable"))
    if REVISION >= "0041":
        sitting_id = old.read_value(f"SELECT id FROM sitting WHERE meeting_id = {meeting_id}")
        old.type_into(
            "sitting", sitting_id, opening_reason=say("motif de l’ouverture"), no_quorum_reason=say("sans quorum")
        )
    _write_minutes(old, meeting_id, day, name)
    if REVISION >= "0041":
        old.do("begin_minutes", meeting_id)
        body = old.read_value(f"SELECT body FROM minutes WHERE meeting_id = {meeting_id}")
        reworded = "{{opening}}\n{{00000000}}\n> " + say("ouverture reformulée")
        old.do("save_text", meeting_id, body, body.replace("{{opening}}", reworded))
    return meeting_id


def _write_minutes(old: OldVersion, meeting_id: int, day: date, name: str) -> None:
    old.do("Meetings.save_minutes", meeting_id=meeting_id, body=typed(f"procès-verbal, {name}"), **OFFICERS)
    if REVISION > "0004":
        sent_on = day - timedelta(days=25)
        old.do("record_external_convocation|tell_convocation", meeting_id=meeting_id, sent_on=sent_on, channel="email")
        annex = {"title": typed(f"annexe, {name}"), "file_name": "annexe.pdf", "content": make_pdf(f"annexe, {name}")}
        old.do("add_annex", meeting_id=meeting_id, **annex)


def _hold_from_list(old: OldVersion, day: date, name: str) -> int:
    """Record a board from its attendance list, with a proxy whose holder was typed by name."""
    meeting_id, voters = _convene(old, "board", day, name)
    for party_id in voters[:10]:
        old.do("Meetings.record_presence", meeting_id=meeting_id, party_id=party_id, presence="present")
    holder = typed(f"mandataire, {name}")
    old.do(
        "Meetings.record_presence",
        meeting_id=meeting_id,
        party_id=voters[-1],
        presence="represented",
        represented_by=holder,
    )
    old.do("end_meeting", meeting_id, "closed")
    _write_minutes(old, meeting_id, day, name)
    if REVISION > "0004":
        hours = {"opened_at": datetime.combine(day, time(17), UTC), "closed_at": datetime.combine(day, time(19), UTC)}
        old.do("correct_opening", meeting_id=meeting_id, **hours, **OFFICERS)
    if REVISION == "0041":
        officers = [(find("MandateFunction")("treasurer"), voters[2])]
        old.do("Office.save", meeting_id=meeting_id, officers=officers, is_unanimous=True, is_accepted=True)
    return meeting_id


def finish_minutes(old: OldVersion, meeting_id: int, *, is_sealed: bool = True) -> None:
    """Lock minutes. Before 1.1.0, sealing them was a later step."""
    if REVISION >= "0048":
        old.do("MinuteBook|Finish|Register.finish", meeting_id)
        return

    steps = ["submit", "approve", "sign"] if REVISION == "0004" else ["sign", "approve"]
    for name in [*steps, "seal"] if is_sealed else steps:
        old.do(f"MinuteBook|Register.{name}", meeting_id)


@step(until="0062")
def hold_assemblies(old: OldVersion) -> None:
    finish_minutes(old, _hold_live(old, date(2026, 12, 1), "assemblée scellée"))
    _hold_live(old, date(2026, 12, 3), "assemblée en brouillon")


@step(until="0041")
def hold_boards(old: OldVersion) -> None:
    finish_minutes(old, _hold_from_list(old, date(2026, 12, 4), "conseil scellé"))
    finish_minutes(old, _hold_from_list(old, date(2026, 12, 7), "conseil signé"), is_sealed=False)
    draft_id = _hold_from_list(old, date(2026, 12, 8), "conseil en brouillon")
    if REVISION > "0004":
        old.do("MinuteBook|Register.sign", draft_id)
        old.app.undo()


@step(until="0041")
def add_errata(old: OldVersion) -> None:
    old.do("add_erratum|erratum", 2, typed("erratum scellé"))
    if REVISION > "0004":
        old.do("add_erratum|erratum", 4, typed("erratum non scellé"))


@step(since="0041", until="0062")
def write_short_minutes(old: OldVersion) -> None:
    page = old.do("ShortMinutes.propose", None, date(2026, 12, 9))
    content = replace(page.content, place=typed("lieu du compte rendu"), text=typed("compte rendu"))
    old.do("ShortMinutes.save", None, page.content, content)
    old.do("ShortMinutes.finish", old.read_value("SELECT max(id) FROM meeting"))


@step(since="0048")
def correct_minutes(old: OldVersion) -> None:
    """Add a version to some minutes, and leave a correction of others under way."""
    for meeting_id in (2, 3):
        old.do("correct", meeting_id)
        body = old.read_value(
            f"SELECT body FROM {'meeting_' * (REVISION >= '0096')}minutes WHERE meeting_id = {meeting_id}"
        )
        old.do("save_text", meeting_id, body, f"{body}\n\n{typed(f'correction {meeting_id}')}")
    finish_minutes(old, 2)


@step()
def prepare_assembly(old: OldVersion) -> None:
    meeting_id = old.read_value("SELECT id FROM meeting WHERE kind = 'ordinary' AND state = 'draft'")
    document = {"title": typed("document joint"), "file_name": "document.pdf", "content": make_pdf("document")}
    old.do("Meetings.save_document", meeting_id=meeting_id, **document)
    if REVISION > "0004":
        old.do("Statutes.attach_pdf|attach", make_pdf("statuts"), "statuts.pdf", date(2020, 1, 1))
    if REVISION < "0096":
        election_id = old.read_value(f"SELECT id FROM election WHERE meeting_id = {meeting_id}")
        candidate = {"name": "Charlie Candidat", "statement": typed("profession de foi"), "list_name": typed("liste")}
        old.do("save_candidate", election_id=election_id, **candidate)
    if REVISION == "0004":
        giver_id = [entry.party_id for entry in old.do("Meetings.roll", meeting_id).entries if entry.may_vote][-1]
        old.do("Prox.record", meeting_id=meeting_id, giver_id=giver_id, holder_name=typed("mandataire hors liste"))


@step(until="0004")
def issue_convocations(old: OldVersion) -> None:
    draft = old.do("convocation_draft", 6)
    party_ids = [entry.party_id for entry in old.do("Meetings.roll", 6).entries][:2]
    old.do("issue_convocations", draft, Path("convocations.pdf").absolute(), party_ids=party_ids)
    old.do("record_return", old.read_value("SELECT max(id) FROM convocation_issued"), typed("motif du retour"))


@step(since="0026", until="0062")
def import_online_votes(old: OldVersion) -> None:
    rule = {"name": "electronic_vote_allowed", "value": True, "article": typed("article des statuts")}
    old.do("Association.set_statute", meeting_kind="ordinary", effective_on=date(2026, 11, 20), **rule)
    meeting_id, voters = _convene(old, "ordinary", date(2026, 12, 22), "assemblée en ligne")
    title = typed("résolution en ligne")
    old.do("save_resolution", meeting_id=meeting_id, title=title, explanation=typed("motif, résolution en ligne"))
    numbers = [old.read_value(f"SELECT number FROM membership WHERE party_id = {party_id}") for party_id in voters[:2]]
    file = Path("votes.csv").absolute()
    file.write_text(f"N° d’adhérent;{title}\n{numbers[0]};Pour\n{numbers[1]};Contre\n", "utf-8")
    files = [find("open_votes|read_vote_file|open_vote_file")(file)]
    old.do("import_online_votes|take_online_votes", meeting_id=meeting_id, files=files, answers={"is_confirmed": True})


@step(since="0096")
def record_assembly(old: OldVersion) -> None:
    day = date(2026, 12, 1)
    meeting_id, voters = _convene(old, "ordinary", day, "assemblée")
    for party_id in voters[:16]:
        old.do("Meetings.record_presence", meeting_id=meeting_id, party_id=party_id, presence="present")
    guest = {
        "name": "Maé Invitée",
        "organisation": typed("organisme de l’invitée"),
        "title": typed("titre de l’invitée"),
    }
    old.do("Meetings.record_presence", meeting_id=meeting_id, presence="present", **guest)
    texts = {name: typed(f"résolution ({name})") for name in ("title", "text", "explanation")}
    old.do("record_vote", meeting_id=meeting_id, is_off_agenda=True, is_unanimous=True, **texts)
    old.do(
        "add_annex", meeting_id=meeting_id, title=typed("annexe"), file_name="annexe.pdf", content=make_pdf("annexe")
    )
