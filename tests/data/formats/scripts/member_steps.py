"""Use what the demonstration leaves out about the association, its members, events and mail."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, time
from functools import partial

from old_version import REVISION, OldVersion, find
from samples import make_pdf, make_picture, typed, write_pdf, write_picture
from step_list import step


def add_member(old: OldVersion, name: str, **fields: object) -> int:
    category_id = old.read_value("SELECT min(id) FROM category")
    details = {"kind": "organisation", "name": name, "joined_on": date(2026, 1, 2), "headcount": 4, **fields}
    old.do("Members.add_member", category_id=category_id, headcount_on=date(2026, 1, 2), **details)
    return old.read_value("SELECT party_id FROM membership ORDER BY id DESC")


def find_party(old: OldVersion, name: str) -> int:
    return old.read_value(f"SELECT id FROM party WHERE name = '{name}'")


@step()
def describe_association(old: OldVersion) -> None:
    old.type_into(
        "association",
        old.read_value("SELECT id FROM association"),
        is_demonstration=False,
        short_name="Arvenne",
        purpose=typed("objet de l’association"),
        locality=typed("lieu-dit du siège"),
        account_holder=typed("titulaire du compte"),
        enrolment_url="https://adhesion.example/arvenne",
    )
    old.do("Association.set_logo", make_picture("logo"))


@step(until="0062")
def add_signatory(old: OldVersion) -> None:
    old.do("Association.save_signatory", name="Dominique Signataire", title=typed("titre du signataire"))
    old.do("Association.set_signature", old.read_value("SELECT max(id) FROM signatory"), make_picture("signature"))


@step(since="0096")
def add_signature(old: OldVersion) -> None:
    old.do("Committee.set_signature", old.read_value("SELECT person_id FROM mandate"), make_picture("signature"))


@step()
def add_members(old: OldVersion) -> None:
    address = {"street": "3, rue des Essais", "postcode": "79000", "city": "Niort"}
    add_member(
        old,
        "Atelier Témoin",
        short_name="Témoin",
        email="commun@temoin.example",
        mobile="+33639980001",
        building=typed("bâtiment"),
        notes=typed("notes de la fiche"),
        iban="FR7699999000010001234567809",
        vat_number="FR65912345675",
        former_names=["Ancien Atelier"],
        contacts=[
            {
                "first_name": "Alix",
                "last_name": "Témoin",
                "function": typed("fonction"),
                "profession": typed("profession"),
                "nationality": "française",
                **address,
            }
        ],
        addresses=[
            {"kind": "billing", "name": typed("nom de facturation"), "attention": typed("attention"), **address}
        ],
        consents=[{"purpose": "newsletter", "given_on": date(2026, 1, 2), "wording": typed("consentement")}],
        **address,
    )
    add_member(old, "Atelier Voisin", email="commun@temoin.example")
    add_member(old, "Atelier Dispensé")
    add_member(old, "Atelier Doublon")
    add_member(old, "Atelier Doublon SARL")
    leaver_id = add_member(old, "Atelier Parti")
    old.do(
        "Members.change_state",
        {"party_id": leaver_id, "state": "resigned", "since": date(2026, 3, 2), "reason": typed("motif du départ")},
    )


@step(since="0026")
def annotate_member(old: OldVersion) -> None:
    party_id = find_party(old, "Atelier Témoin")
    field_id = old.do("Members.save_custom_field|save_own_field", name=typed("champ"))
    old.do("Members.save_custom_field|save_own_field", name="Choix", kind="choice", choices=[typed("choix"), "Autre"])
    old.type_into("party", party_id, extra={str(field_id): typed("valeur du champ")})
    old.do("add_note", party_id=party_id, text=typed("note"))
    old.do("save_task", party_id=party_id, text=typed("tâche"), assignee="Camille Exemple")
    old.do("Note|Task.attach_files|keep_files", party_id, [write_pdf("fichier de la fiche")])
    old.do("mark_not_duplicates|tell_apart", party_id, find_party(old, "Atelier Voisin"))

    person_id = find_party(old, "Alix Témoin")
    old.do(
        "Privacy.save_request",
        person_id=person_id,
        name="Alix Témoin",
        email="alix@temoin.example",
        kind="access",
        received_on=date(2026, 12, 1),
        identity=typed("preuve d’identité"),
    )
    old.do("Privacy.extend_retention|keep_longer", [person_id], typed("motif de conservation"))


@step(since="0048")
def add_photograph(old: OldVersion) -> None:
    old.do("set_photo", find_party(old, "Alix Témoin"), make_picture("portrait"))


@step()
def customise_templates(old: OldVersion) -> None:
    names = ["convocation"] if REVISION == "0004" else ["letter"]
    if REVISION > "0004":
        names.append("newsletter")
    if "0004" < REVISION < "0096":
        names += ["press_release", "pledge_request", "pledge_certificate", "project_opinion", "project_news"]
    required = {"press_release": "\n\n{embargo}", "convocation": "\n\n[ordre du jour]\n[encadré]\n[fin de l’encadré]"}
    for name in names:
        body = typed(f"modèle {name}") + required.get(name, "")
        old.do("Association.set_template|set_wording", name=name, body=body, subject=typed(f"objet du modèle {name}"))


@step()
def add_event(old: OldVersion) -> None:
    day = date(2026, 12, 18)
    if REVISION > "0004":
        old.do("Event.save_kind", name=typed("type d’événement"))
    event_id = old.do(
        "Events.create_event",
        title="Soirée témoin",
        starts_on=day,
        starts=time(18),
        ends_on=day,
        ends=time(20),
        address=typed("adresse de l’événement"),
        postcode="79000",
        host=typed("hôte"),
        description=typed("description de l’événement"),
        member_price=12,
        guest_price=20,
    )
    for name, note in (("Noa Invité", "note de l’inscription"), ("Lou Invitée", "prix convenu")):
        email = f"{name[:3].lower()}@invite.example"
        old.do("Events.register", event_id=event_id, name=name, email=email, note=typed(note))
    if REVISION == "0004":
        return

    place = old.read_rows("SELECT id, version, name, note FROM registration ORDER BY id DESC")[0]
    old.do(
        "edit_registration", registration_id=place.id, version=place.version, name=place.name, note=place.note, price=7
    )
    options = [{"name": typed("option"), "price": 5}]
    old.do(
        "set_ticket_types|set_offers",
        event_id=event_id,
        offers=options,
        ticket_types=options,
        ticket_choices=options,
        late_pay_as_guests=False,
    )


@step(since="0026")
def write_to_shared_address(old: OldVersion) -> None:
    """Send one e-mail, with a file, to two members who have the same address."""
    party_ids = [find_party(old, name) for name in ("Atelier Témoin", "Atelier Voisin")]
    letters = old.do("MemberLetters.to|build_letters", party_ids).with_body(typed("courriel commun"))
    file = find("File|MailAttachment")(name="courriel.pdf", content=make_pdf("courriel"))
    files = {"joined" if REVISION <= "0026" else "attached_files": (file,)}
    letters = replace(letters, subject=typed("objet du courriel"), **files)

    sender = "secretariat@arvenne-numerique.example"
    channels = {party_id: (find("Channel")("email"),) for party_id in party_ids}
    queue = old.app.write_out if REVISION <= "0026" else partial(find("queue_mailing"), old.app)
    queue(letters, channels, enclosures=[file.name], sender=sender, held_s=0)
    # No server is involved: its answer is recorded as the program's sender would.
    email = old.do("Outbox.claim_next_email|next_message", sender)
    old.do("Outbox.record_outcome|end", email.number, "accepted", "250 Message accepted")

    queue(
        letters.with_body(typed("lettre revenue")), {party_ids[0]: (find("Channel")("paper"),)}, enclosures=[], held_s=0
    )
    old.do("Outbox.mark_sent|record_left", old.read_value("SELECT max(id) FROM mailing"))
    old.do("Outbox.record_return", old.read_value("SELECT max(id) FROM message"), typed("motif du retour"))


@step(since="0026")
def erase_person(old: OldVersion) -> None:
    party_id = add_member(old, "", kind="person", first_name="Ange", last_name="Effacé", headcount=None)
    old.do("Members.change_state", {"party_id": party_id, "state": "resigned", "since": date(2026, 1, 5)})
    old.app.anonymise([party_id])


@step(since="0041")
def illustrate_report(old: OldVersion) -> None:
    key = old.do("add_chapter", 2026)
    old.do("save_chapter", year=2026, key=key, title=typed("titre du chapitre"), text=typed("chapitre"))
    if REVISION > "0096":
        return
    old.do("add_photo", 2026, key, write_picture("photo du rapport"))
    old.do("set_photo_caption", old.read_value("SELECT max(id) FROM report_photo"), typed("légende"))
