"""Use what the demonstration leaves out of the features for business networks."""

from __future__ import annotations

from datetime import date, time

from member_steps import find_party
from old_version import REVISION, OldVersion
from samples import make_pdf, make_picture, typed, write_pdf
from step_list import step


@step(since="0026", until="0062")
def draft_newsletter(old: OldVersion) -> None:
    week = date(2026, 12, 14)
    old.do("Newsletter.set_subject", week, typed("objet de la lettre"))
    old.do("add_block", week=week, kind="text", text=typed("bloc de la lettre"))
    old.do("add_block", week=week, kind="poll", text=typed("sondage de la lettre"))
    old.do(
        "add_block",
        week=week,
        kind="image",
        text=typed("image"),
        file_name="lettre.png",
        content=make_picture("lettre"),
    )
    old.do(
        "add_block", week=week, kind="document", text=typed("pièce"), file_name="lettre.pdf", content=make_pdf("lettre")
    )


@step(since="0026")
def add_press_contact(old: OldVersion) -> None:
    old.do(
        "Press.save_contact",
        name="Sacha Plume",
        medium=typed("média"),
        area=typed("zone"),
        subjects=typed("sujets"),
        email="plume@presse.example",
        phone="+33639980002",
        accepts_embargo=True,
    )


@step(since="0026", until="0062")
def draft_press_release(old: OldVersion) -> None:
    names = ("title", "lead", "text", "quote", "quoted", "about", "contact")
    texts = {name: typed(f"communiqué non envoyé ({name})") for name in names}
    old.do("save_release", dated_on=date(2026, 12, 20), embargo_on=date(2026, 12, 22), embargo_time=time(9), **texts)


@step(since="0026", until="0062")
def follow_charter(old: OldVersion) -> None:
    for charter_id in old.read_column("SELECT id FROM pledge ORDER BY id DESC LIMIT 1"):
        old.do(
            "record_approach|note_approach",
            pledge_id=charter_id,
            made_on=date(2026, 11, 5),
            made_by=typed("auteur de la démarche"),
            official=typed("responsable public"),
        )
    old.do("attach_proof|keep_proof", old.read_value("SELECT max(id) FROM pledge_signature"), write_pdf("preuve"))
    old.do("attach_document|keep_document", old.read_value("SELECT min(id) FROM pledge_edition"), write_pdf("charte"))


@step(since="0096")
def add_charter(old: OldVersion) -> None:
    file = {"name": "charte.pdf", "content": make_pdf("charte")}
    charter_id = old.do("save_charter", title=typed("charte"), file=file, note=typed("note de la charte"))
    party_id = find_party(old, "Atelier Témoin")
    old.do("Charter.save_signature", charter_id=charter_id, party_id=party_id, note=typed("note de la signature"))


@step(since="0026", until="0062")
def follow_projects(old: OldVersion) -> None:
    old.do(
        "Project.save_rules",
        criteria=[(typed(f"critère {rank}"), 20 if rank < 5 else 10) for rank in range(1, 7)],
        labelled_from=4,
        reserves_from=3,
        adjourned_from=2,
        committee_days=21,
        review_days=7,
        file_days=10,
    )
    review_ids = old.read_column("SELECT id FROM project_review ORDER BY id")
    for review_id in (review_ids[0], review_ids[-1]):
        old.type_into("project_review", review_id, comment=typed(f"avis du rapporteur {review_id}"))
    old.do("Project.issue_attestations|issue", 9)
    old.do(
        "save_follow_up", project_id=1, noted_on=date(2026, 12, 10), advance="running", text=typed("suivi du projet")
    )
    old.do(
        "Project.stop",
        project_id=old.read_value("SELECT max(id) FROM project"),
        stop="given_up",
        reason=typed("retrait"),
    )


@step(since="0026", until="0062")
def follow_grants(old: OldVersion) -> None:
    details = {"funder": typed("financeur"), "action": typed("action"), "asked": 900, "year_from": 2026}
    grant_id = old.do("save_grant|save_subsidy", **details)
    old.do("Grant|Subsid.save_answers", subsidy_id=grant_id, answers={"aims": typed("objectifs du dossier")})
    old.do("set_required_documents|want_papers", grant_id, "request", {"power": True})
    old.do("Grant|Subsid.attach_contents|keep", grant_id, "request", "form", [("dossier.pdf", make_pdf("dossier"))])
    old.do("record_decision", subsidy_id=grant_id, done_on=date(2026, 11, 3), refusal=typed("motif du refus"))


@step(since="0026", until="0062")
def value_volunteer_hours(old: OldVersion) -> None:
    old.do("set_hour_rate", since=date(2026, 3, 1), amount="17.35")


@step()
def record_declaration(old: OldVersion) -> None:
    old.do("record_declaration", changed_on=date(2026, 6, 18), declared_on=date(2026, 7, 1), receipt=typed("récépissé"))
    if "0004" < REVISION < "0096":
        old.do("set_limits", group_percent=30, newcomers_percent=25, days=90, sponsored=4, proxies=3)
