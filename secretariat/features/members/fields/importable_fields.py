"""Declare each importable member field once: its key, its title and the headers that map to it."""

from __future__ import annotations

import enum
import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, NamedTuple, TypedDict, Unpack

from secretariat.core import locale_formatting
from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import N_, _
from secretariat.core.identifier_validation import check_ape, check_iban, check_ridet, check_siret, check_vat
from secretariat.core.name_recognition import is_civility
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.members.fields import cell_parsers, deciding_values
from secretariat.features.members.fields.consent_cells import parse_consent_cell
from secretariat.features.members.fields.enum_parsing import (
    is_country,
    parse_channel,
    parse_contact_roles,
    parse_country,
    parse_party_kind,
)
from secretariat.features.members.fields.state_parsing import (
    are_member_categories,
    are_member_states,
    has_withdrawals,
    parse_member_state,
)
from secretariat.features.members.rules.field_definitions import MAIN_ADDRESS_FACTS
from secretariat.features.members.rules.members import PartyKind
from secretariat.importing import cells
from secretariat.importing.fields import CellTest, ColumnTest, ImportField
from secretariat.importing.header_words import NEGATIVE_WORDS, PAYMENT_WORDS
from secretariat.importing.values import ValueChoice

MAX_CONTACTS = 50
"""Largest number of contacts on one line."""

OFFERED_CONTACTS = 4
"""Number of contacts offered in the field chooser, unless a column is mapped to a later one."""

KEPT_AS_EXTRA = "extra"


class MultiColumnMode(enum.Enum):
    """Enumerate the ways to handle several columns that map to one field."""

    FIRST_ONLY = "first only"  # the best header takes the field, the others are left out
    FILLED = "filled"  # the first filled cell, best header first
    JOINED = "joined"  # the filled cells concatenated in column order


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberImportField(ImportField):
    """Describe a member's field to which a column can be mapped.

    Attributes:
        several: What to do when several columns map to the field.
        number: Number of the contact whose field this is, which replaces ``{number}`` in its title; 0 for the
            member's own fields.
        group: Menu section.
        form: Party kind whose form lists the field with its group, in this order; None if placed separately.
        read: Cell parser. Date fields have a ``tense`` instead.
        write: Value formatter.
        day: Month and day assumed when only a year is given.
        is_added: Imported values are appended to the stored ones.
        is_written: The field is included in exports.
        choices: Meanings of the cells, if an unknown one must be asked about.
        usable_part: Pattern of the value within a cell that cannot be read whole: « 41 sal. ».
        may_hold_dues: Its headers, such as « Adhésion » or « Licence », are also found above prices or activities.
    """

    group: str
    several: MultiColumnMode = MultiColumnMode.FIRST_ONLY
    number: int = 0
    form: PartyKind | None = None
    read: cell_parsers.CellParser = collapse_spaces
    write: Callable[[Any], str] = str
    tense: DateTense | None = None
    day: tuple[int, int] | None = None
    is_added: bool = False
    is_written: bool = True
    choices: tuple[ValueChoice, ...] = ()
    usable_part: str = ""
    may_hold_dues: bool = False

    @property
    def label(self) -> str:
        """Return the translated title, which is also the header in exports."""
        return _(self.title, number=self.number) if self.number else _(self.title)

    @property
    def titles(self) -> tuple[str, ...]:
        return self.label, self.title.format(number=self.number)

    def extract_usable_part(self, cell: str) -> str:
        """Return the usable part of a cell, or an empty string. A SIRET gets back its leading zeros."""
        match = re.search(self.usable_part, cell, re.IGNORECASE) if self.usable_part else None
        if match is None:
            return ""
        return match[0].zfill(cell_parsers.SIRET_LENGTH) if self.key == "siret" else match[0]


# The groups of fields.
IDENTITY = N_("Identity")
REACH = N_("To reach the member")
ADDRESS = N_("Address")
MEMBERSHIP = N_("Membership")
CONTACT = N_("Contact {number}")
POSTAL = N_("Postal address")
BILLING = N_("Billing address")
OTHER = N_("Other")


class _FieldOptions(TypedDict, total=False):
    """List the attributes of ``MemberImportField`` that ``_build_field`` passes on as they are."""

    keywords: tuple[str, ...]
    excluded_words: tuple[str, ...]
    shape: CellTest | None
    proof: CellTest
    column_shape: ColumnTest | None
    neighbours: tuple[str, ...]
    is_deciding: bool
    form: PartyKind
    read: cell_parsers.CellParser
    write: Callable[[Any], str]
    tense: DateTense
    day: tuple[int, int]
    is_added: bool
    is_written: bool
    choices: tuple[ValueChoice, ...]
    usable_part: str
    may_hold_dues: bool


def _build_field(
    key: str,
    title: str,
    group: str,
    headers: str,
    several: MultiColumnMode = MultiColumnMode.FIRST_ONLY,
    *,
    vague: str = "",
    is_strict: bool = True,
    **options: Unpack[_FieldOptions],
) -> MemberImportField:
    """Build a field whose ``headers`` and ``vague`` headers are separated by commas.

    Without a ``shape``, the cells of a date field must hold a year, and the column of any other field must hold texts.
    """
    if "shape" not in options:
        if "tense" in options:
            options["shape"] = cells.has_year
        else:
            options.setdefault("column_shape", cells.are_texts)

    return MemberImportField(
        key=key,
        title=title,
        group=group,
        headers=_split_headers(headers),
        vague_headers=_split_headers(vague),
        several=several,
        is_repeatable=several is not MultiColumnMode.FIRST_ONLY,
        is_strict=is_strict,
        **options,
    )


def _split_headers(headers: str) -> tuple[str, ...]:
    return tuple(" ".join(header.split()) for header in headers.split(",") if header.strip())


def _list_address_parts(*excluded: str) -> tuple[str, ...]:
    return tuple(part for part in MAIN_ADDRESS_FACTS if part not in excluded)


_NOT_IMAGE_CONSENT_WORDS = (
    # A refusal, or the end of a consent.
    *("non", "retire", "retiree", "retrait", "fin", "expiration", "rendu"),
    # Other things that are allowed or photographed.
    *("identite", "photocopie", "photocopies", "photocopieuse", "acces", "labo", "sortie", "soins", "transport"),
)


def _build_deciding_field(
    key: str,
    title: str,
    group: str,
    headers: str,
    *,
    choices: tuple[ValueChoice, ...],
    keywords: tuple[str, ...] = (),
    excluded_words: tuple[str, ...] = (),
    column_shape: ColumnTest | None = deciding_values.are_recognised_answers,
) -> MemberImportField:
    """Build a field whose cells are read in ``deciding_columns``, which asks about those that it cannot understand."""
    return _build_field(
        key,
        title,
        group,
        headers,
        MultiColumnMode.FILLED,
        choices=choices,
        keywords=keywords,
        excluded_words=excluded_words,
        column_shape=column_shape,
        shape=cells.is_answer,
        read=lambda _cell: None,
        is_written=False,
        is_deciding=True,
    )


_MEMBER_FIELDS = (
    _build_field(
        "number",
        N_("Member number"),
        IDENTITY,
        "numero d adherent, numero adherent, n adherent, no adherent, num adherent, num adh, n membre,"
        "numero de membre, numero membre, member number, membership number, matricule, code adherent,"
        "nr adherent, nr membre, ref adherent, reference adherent, n client, numero client,"
        "code client, code tiers, code membre, customer number, mitgliedsnummer, mitglieds nr, kundennummer",
        read=cell_parsers.parse_member_number,
        column_shape=cells.are_member_numbers,
        may_hold_dues=True,
    ),
    # No warning for an unknown value here: it is often the legal form.
    _build_field(
        "kind",
        N_("Organisation or person"),
        IDENTITY,
        "organisation ou personne, personne morale ou physique",
        vague="type d adherent, nature, type",
        read=parse_party_kind,
        shape=parse_party_kind,
    ),
    _build_field(
        "name",
        N_("Name of the organisation"),
        IDENTITY,
        "nom de l organisation, raison sociale, denomination sociale, denomination, denomination usuelle,"
        "denomination unite legale, denomination usuelle1 unite legale, denomination usuelle etablissement,"
        "enseigne1 etablissement, enseigne1, enseigne2 etablissement, enseigne3 etablissement, enseigne,"
        "nom de l entreprise, nom entreprise, entreprise, nom de la societe, nom societe, societe, societe adh,"
        "nom de la structure, nom structure, structure, organisme, nom de l organisme, nom organisme,"
        "organisation, nom organisation, nom de l association, nom association, nom de l etablissement,"
        "etablissement, company name, organization name, organisation name, name of the organisation, firma,"
        "firmenname, company, organization, tiers, nom du tiers, client, adherent, membre, nom complet,"
        "display name, full name, name, personne morale, nom a afficher, nom commercial, intitule,"
        "ste, ets",
        MultiColumnMode.FILLED,
    ),
    _build_field(
        "listed_name",
        N_("Family name and first name"),
        IDENTITY,
        "nom prenom, nom et prenom, noms prenoms, nom et prenoms, noms et prenoms, nom prenom adherent,"
        "nom et prenom de l adherent, nom prenom du membre, last name first name, surname and first name",
        is_written=False,
    ),
    _build_field(
        "full_name",
        N_("First name and family name"),
        IDENTITY,
        "prenom nom, prenom et nom, prenoms et noms, prenom nom adherent, prenom et nom de l adherent,"
        "first name last name, first and last name",
        is_written=False,
    ),
    _build_field(
        "civility",
        N_("Mr/Ms"),
        IDENTITY,
        "civilite, civility, civ, titre adh, name prefix, politesse, salutation, anrede",
        vague="titre, title",
        shape=is_civility,
        proof=cells.is_written_civility,
    ),
    _build_field(
        "first_name",
        N_("First name"),
        IDENTITY,
        "prenom, prenom adh, prenom adherent, prenom de l adherent, prenom participant, prenom membre, prenoms,"
        "prenom usuel unite legale, prenom1 unite legale, first name, given name, firstname, vorname",
        proof=cells.is_first_name_cell,
    ),
    _build_field(
        "last_name",
        N_("Family name"),
        IDENTITY,
        "nom de famille, nom adh, nom adherent, nom de l adherent, nom participant, nom usuel, nom d usage,"
        "nom usage unite legale, nom unite legale, last name, lastname, surname, family name, nachname, nom",
    ),
    _build_field(
        "function",
        N_("Position"),
        IDENTITY,
        "fonction, poste, qualite, organization title, position, titre fonction, role,position title, job function,"
        "function",
        MultiColumnMode.FILLED,
        vague="titre, title, service, organization department",
        is_written=False,
    ),
    _build_field(
        "short_name",
        N_("Acronym"),
        IDENTITY,
        "sigle, acronyme, nom court, titre court, sigle unite legale, nom d usage court, abrege, nom abrege,"
        "acronym, short name",
        form=PartyKind.ORGANISATION,
    ),
    _build_field(
        "legal_form",
        N_("Legal form"),
        IDENTITY,
        "forme juridique, nature juridique, statut juridique, forme, categorie juridique unite legale, legal form",
    ),
    _build_field(
        "siret",
        N_("SIRET"),
        IDENTITY,
        "siret, n siret, numero siret, no siret, siret number, code siret,siret etablissement, profid2, idprof2",
        read=check_siret,
        shape=cells.has_siret_length,
        write=locale_formatting.format_siret,
        is_strict=False,
        proof=cells.is_siret,
        usable_part=r"^\d{12,13}$",
    ),
    _build_field(
        "siren",
        N_("SIREN"),
        IDENTITY,
        "siren, n siren, numero siren, no siren, profid1, idprof1",
        shape=cells.has_siren_length,
        is_strict=False,
        is_written=False,
    ),
    _build_field("nic", N_("NIC (end of the SIRET)"), IDENTITY, "nic, code nic", shape=str.isdecimal, is_written=False),
    _build_field(
        "ridet",
        N_("RIDET"),
        IDENTITY,
        "ridet, n ridet, numero ridet, no ridet",
        read=check_ridet,
        shape=cells.has_ridet_form,
        write=locale_formatting.format_ridet,
    ),
    _build_field(
        "vat_number",
        N_("VAT number"),
        IDENTITY,
        "numero de tva, n tva, tva, tva intracommunautaire, n tva intracommunautaire, numero tva,"
        "numero tva intracommunautaire, tva intra, code tva, vat number, vat, tax number, ust id nr",
        form=PartyKind.ORGANISATION,
        read=check_vat,
        proof=cells.is_vat_number,
    ),
    _build_field(
        "ape",
        N_("APE code"),
        IDENTITY,
        "code ape, ape, naf, code naf, code ape naf, activite principale etablissement,"
        "activite principale unite legale, ape code, naf code, profid3",
        read=check_ape,
        shape=cells.is_ape_code,
        is_strict=False,
        write=locale_formatting.format_ape,
        usable_part=r"^\d\d\.?\d\d\s?[A-Z]\b",
    ),
    _build_field(
        "ape_version",
        N_("Version of the APE code"),
        IDENTITY,
        "version du code ape, nomenclature activite principale etablissement, version ape",
    ),
    _build_field(
        "founded_on",
        N_("Founded on"),
        IDENTITY,
        "date de creation de l organisation, creee le, date creation etablissement, date creation unite legale,"
        "date creat, founded on",
        vague="date de creation, creation",
        form=PartyKind.ORGANISATION,
        tense=DateTense.ORIGIN,
    ),
    _build_field(
        "born_on",
        N_("Born on"),
        IDENTITY,
        "ne e le, ne le, nee le, date de naissance, born on, birthday, date of birth,"
        "birth date, birthdate, dob, naissance, anniversaire, geburtsdatum",
        form=PartyKind.PERSON,
        tense=DateTense.ORIGIN,
    ),
    _build_field(
        "profession",
        N_("Profession"),
        IDENTITY,
        "profession, prof adh, metier, job title, emploi, occupation, beruf",
        form=PartyKind.PERSON,
        may_hold_dues=True,
    ),
    _build_field(
        "nationality", N_("Nationality"), IDENTITY, "nationalite, nationality, nationalitat", form=PartyKind.PERSON
    ),
    _build_field(
        "turnover_bracket",
        N_("Turnover bracket"),
        IDENTITY,
        "tranche de chiffre d affaires, tranche ca, turnover bracket",
        vague="chiffre d affaires, ca, turnover",
        form=PartyKind.ORGANISATION,
    ),
    _build_field(
        "parent",
        N_("Group it belongs to"),
        IDENTITY,
        "groupe, groupe d appartenance, maison mere, societe mere, parent, parent name, group it belongs to",
    ),
    _build_field(
        "email",
        N_("E-mail"),
        REACH,
        "e mail, email, mail, courriel, adresse e mail, adresse email, adresse mail, adresse courriel,"
        "adresse de messagerie, adresse electronique, email adh, mel, email adherent, email de l adherent,"
        "email participant, email address, mail address, e mail 1 value, email 1 value, "
        "email professionnel, e mail 2 value, adresse de messagerie 2",
        MultiColumnMode.FILLED,
        read=cell_parsers.parse_email_cell,
        shape=cells.is_email,
        proof=cells.is_email,
        usable_part=r"[^\s<>()\[\],;:]+@[^\s<>()\[\],;:]+",
    ),
    _build_field(
        "phone",
        N_("Telephone"),
        REACH,
        "telephone, tel, telephone fixe, tel fixe, telephone 1, tel 1, n de telephone, numero de telephone,"
        "n tel, no tel, num tel, tel adh, fixe, telephone professionnel, telephone bureau, tel bureau,"
        "tel professionnel, tel pro, standard, phone, phone number, telephone number, phone 1 value, phone 2 value,"
        "phone number arbeit, business phone, tel domicile, telephone domicile, phone number privat,"
        "phone number andere, landline, phone perso, telefon",
        MultiColumnMode.FILLED,
        proof=cells.is_full_phone,
        is_strict=False,
        write=locale_formatting.format_phone,
        shape=cells.is_phone,
    ),
    _build_field(
        "mobile",
        N_("Mobile"),
        REACH,
        "mobile, portable, telephone portable, tel portable, telephone mobile, tel mobile, gsm, gsm adh,"
        "n de portable, numero de portable, cell phone, mobile phone, phone mobile, phone number mobil,"
        "telephone 2, tel 2, handy, sms, port",
        MultiColumnMode.FILLED,
        is_strict=False,
        write=locale_formatting.format_phone,
        shape=cells.is_phone,
    ),
    _build_field(
        "website",
        N_("Website"),
        REACH,
        "site internet, site web, site, url, url adh, siteweb, website, web, web page, page web, www,"
        "website 1 value, social account webseite, homepage",
        read=cell_parsers.parse_website,
        shape=cells.is_website,
    ),
    _build_field(
        "channel",
        N_("Contact method"),
        REACH,
        "envois par, mode d envoi, ecrire par, canal, canal prefere, mode de contact, written to by",
        read=cell_parsers.build_choice_parser(parse_channel),
    ),
    _build_field(
        "building",
        N_("Building, floor"),
        ADDRESS,
        "batiment etage, complement d adresse, complement adresse, complement, batiment, adrs complement,"
        "complement adresse etablissement, adresse 2, adresse2, adresse ligne 2, adresse suite, address 2,"
        "residence, building, building floor, address complement, rue 2, rue bureau 2,"
        "extended address, address 1 extended address, adresse complementaire, adr 2, addr 2, address line 2,"
        "ligne 2, etage, escalier, appartement, appt, adresszusatz",
        MultiColumnMode.JOINED,
        column_shape=None,
        proof=cells.is_building,
        neighbours=_list_address_parts(),
    ),
    _build_field(
        "street",
        N_("Street"),
        ADDRESS,
        "rue, adresse, adresse postale, adresse 1, adresse1, adresse ligne 1, adresse complete, voie,"
        "numero et voie, n et voie, no et rue, n et rue, adresse adh, adresse siege, adresse du siege,"
        "adresse de l adherent, street, street address, address, address 1,"
        "address 1 street, business street, rue bureau, rue domicile, rue bureau 3, strasse,"
        "numero voie etablissement, indice repetition etablissement, type voie etablissement,"
        "libelle voie etablissement, numero voie, indice repetition, type voie, libelle voie, type de voie,"
        "libelle de la voie, numero de voie, n de voie, n voie, nom de la voie, adrs numvoie, adrs repetition,"
        "adrs typevoie, adrs libvoie, adrg libvoie, housenumber, house number, hausnummer,"
        "numero de maison, n de maison, n de rue, street number, nom de rue, street name,"
        "numero rue, adr, adr 1, addr 1, address line 1, ligne 1, voie rue",
        MultiColumnMode.JOINED,
        proof=cells.is_street,
        neighbours=_list_address_parts(),
    ),
    _build_field(
        "locality",
        N_("P.O. box, locality"),
        ADDRESS,
        "bp lieu dit, lieu dit, bp, boite postale, distribution speciale etablissement, adrs distrib,"
        "p o box locality, p o box, adresse 3, adr 3, adresse ligne 3, address 3, address line 3, ligne 3",
        proof=cells.is_post_box,
        neighbours=_list_address_parts(),
    ),
    _build_field(
        "postcode",
        N_("Postcode"),
        ADDRESS,
        "code postal, cp, code postale, cp adh, c p, code postal etablissement, code postal bureau,"
        "code postal domicile, adrs codepostal, adrg codepostal,"
        "zip, zip code, plz, npa, postcode, postal code, address 1 postal code, business postal code",
        MultiColumnMode.FILLED,
        shape=cells.has_postcode_form,
        proof=cells.is_postcode,
        neighbours=_list_address_parts("postcode", "country"),
    ),
    _build_field(
        "city",
        N_("Town"),
        ADDRESS,
        "ville, commune, localite, ville adh, libelle commune etablissement,"
        "libelle commune etranger etablissement, libelle commune, adrs libcommune, adrg achemine, ville bureau,"
        "cp ville, code postal ville, cp commune, municipalite, address locality, locality,"
        "ville domicile, bureau distributeur, city, town, ort, address 1 city, business city",
        MultiColumnMode.FILLED,
        proof=cells.is_town,
        neighbours=_list_address_parts("city", "country"),
    ),
    _build_field(
        "country",
        N_("Country"),
        ADDRESS,
        "pays, pays adh, libelle pays etranger etablissement, pays bureau,"
        "pays region bureau, pays region domicile, pays domicile, adrg pays, country, address 1 country, land,"
        "country region",
        MultiColumnMode.FILLED,
        read=parse_country,
        proof=is_country,
        neighbours=_list_address_parts(),
    ),
    _build_field(
        "departement",
        N_("Département"),
        ADDRESS,
        "departement, code departement, dept, dep, province",
        read=cell_parsers.parse_departement,
        column_shape=None,
    ),
    _build_field(
        "category",
        N_("Category"),
        MEMBERSHIP,
        "categorie, categorie d adherent, categorie adherent, categorie de membre, type de membre,"
        "type membre, member type, category, membership type, membership level, formule, niveau d adhesion,"
        "type d adhesion",
        vague="type, type d adherent",
        may_hold_dues=True,
    ),
    _build_field("college", N_("College"), MEMBERSHIP, "college, college electoral", may_hold_dues=True),
    _build_field(
        "headcount",
        N_("Headcount"),
        MEMBERSHIP,
        "effectif, effectifs, effectif total, nombre de salaries, nb salaries, nbre de salaries, salaries,"
        "nombre d emplois, emplois, nb emplois, nombre d employes, nb employes, nbre d employes, employes,"
        "effectif salarie, effectif salaries, etp, headcount, employees, number of employees, nombre de postes,"
        "taille de l entreprise, taille entreprise, company size",
        read=cell_parsers.parse_headcount,
        shape=cells.is_count,
        proof=cells.is_staff_count,
        usable_part=r"^\d[\d\s]*(?=\s*[a-zé]{3})|(?:(?<=^env\. )|(?<=^environ )|(?<=^~))\d+$",
    ),
    _build_field(
        "headcount_on",
        N_("Headcount counted on"),
        MEMBERSHIP,
        "effectif au, date de l effectif, date effectif, headcount counted on, headcount on",
        tense=DateTense.PAST,
        day=(12, 31),
    ),
    _build_field(
        "turnover",
        N_("Turnover"),
        MEMBERSHIP,
        "chiffre d affaires, chiffre d affaires annuel, chiffre d affaires ht, ca, ca annuel, ca ht, turnover",
        read=cell_parsers.parse_turnover,
        shape=cell_parsers.is_turnover,
        is_strict=False,
    ),
    _build_field(
        "turnover_on",
        N_("Turnover on"),
        MEMBERSHIP,
        "chiffre d affaires au, date du chiffre d affaires, date du ca, turnover on",
        tense=DateTense.PAST,
        day=(12, 31),
    ),
    _build_field(
        "joined_on",
        N_("Joined on"),
        MEMBERSHIP,
        "adhesion, adhesion le, date d adhesion, date adhesion, adherent depuis, membre depuis, date d entree,"
        "date entree, entree, date d inscription, date inscription, date crea adh,"
        "date d adhesion initiale, premiere adhesion, joined on, member since, join date, date de creation adh,"
        "annee d adhesion, annee adhesion, annee d entree, date joined, date enrolled, eintritt, eintrittsdatum,"
        "joined, debut d adhesion, date de debut d adhesion, inscrit le, inscrit depuis",
        vague="date de souscription, inscription",
        excluded_words=("end", "expiration", "expiry", "fin", "jusqu", "until"),
        tense=DateTense.ENTRY,
        day=(1, 1),
        may_hold_dues=True,
    ),
    _build_field(
        "left_on",
        N_("Left on"),
        MEMBERSHIP,
        "depart, depart le, date de sortie, date sortie, date de depart, date depart, sortie, date de demission,"
        "date de radiation, date de dissolution, date disso, left on",
        tense=DateTense.EITHER,
        day=(12, 31),
    ),
    _build_field(
        "state",
        N_("State"),
        MEMBERSHIP,
        "statut adherent, statut de l adherent, statut membre, actif inactif",
        vague="etat, statut, situation, state, status, etat du dossier, statut du dossier, etat de l inscription,"
        "statut de l inscription, etat de la demande, statut de la demande",
        read=parse_member_state,
        column_shape=are_member_states,
        choices=deciding_values.STATE_CHOICES,
        is_deciding=True,
        may_hold_dues=True,
    ),
    _build_field(
        "state_since",
        N_("State since"),
        MEMBERSHIP,
        "etat depuis, statut depuis, etat depuis le, state since",
        tense=DateTense.EITHER,
    ),
    _build_field(
        "admitted_by", N_("Admitted by"), MEMBERSHIP, "admis par, organe d admission, decision d admission, admitted by"
    ),
    _build_field(
        "admitted_on",
        N_("Admitted on"),
        MEMBERSHIP,
        "admis le, admise le, date d admission, date admission, admitted on",
        tense=DateTense.ORIGIN,
    ),
    _build_field(
        "domains",
        N_("Expertise"),
        MEMBERSHIP,
        "domaines, domaines de competence, domaines de competences, domaine, competences, domaines d activite,"
        "secteur d activite, secteurs d activite, tags, etiquettes, mots cles, labels, categories, domains",
        MultiColumnMode.JOINED,
        read=cell_parsers.parse_domain_list,
        is_added=True,
        may_hold_dues=True,
    ),
    _build_field(
        "iban",
        N_("IBAN"),
        OTHER,
        "iban, compte bancaire, coordonnees bancaires, bank account, n iban",
        read=check_iban,
        shape=cells.is_iban,
        proof=cells.is_iban,
        write=locale_formatting.format_iban,
    ),
    _build_deciding_field(
        "accepts_newsletter",
        N_("Accepts the newsletter"),
        OTHER,
        "accepte la newsletter, newsletter, lettre d information, lettre d info, infolettre, abonne newsletter,"
        "abonnement newsletter, inscrit newsletter, inscription newsletter, recevoir la newsletter,"
        "souhaite recevoir la newsletter, accepte la lettre d information, recevoir la lettre d information,"
        "consentement newsletter, accepte les e mails, accepte les emails, accepte les mails, accepte les courriels,"
        "accord e mailing, emailing, mailing, opt in, optin, optin time, subscribed, accepts marketing,"
        "accepts email marketing, email marketing consent, accepts the newsletter",
        keywords=("newsletter", "infolettre"),
        excluded_words=NEGATIVE_WORDS,
        choices=deciding_values.NEWSLETTER_CHOICES,
    ),
    _build_deciding_field(
        "unsubscribed",
        N_("Unsubscribed from the newsletter"),
        OTHER,
        "desinscrit, desinscrite, desinscrits, desinscription, desinscriptions, desinscrit le, date de desinscription,"
        "desabonne, desabonnee, desabonnes, desabonnement, desabonnements, desabonne le, date de desabonnement,"
        "desinscrit de la newsletter, desinscrit de la lettre d information, desabonne de la newsletter,"
        "refus newsletter, refuse la newsletter, pas de newsletter, sans newsletter, no newsletter,"
        "ne souhaite pas recevoir la newsletter, ne pas envoyer la newsletter, refuse la lettre d information,"
        "refus des e mailings, refuser les emails de masse, pas d envois en masse, opposition, liste noire,"
        "ne pas contacter, unsubscribed, unsubscribes, unsubscribe, unsub, unsub time, unsubscribe date,"
        "unsubscribed at, opt out, optout, opted out, email opt out, is opt out, no bulk emails, blacklist,"
        "blacklisted, email blacklisted, blocklisted, do not contact, unsubscribed from the newsletter",
        keywords=("desinscri", "desabonn", "unsubscri"),
        choices=deciding_values.UNSUBSCRIBED_CHOICES,
    ),
    _build_deciding_field(
        "refuses_email",
        N_("Wants no e-mail"),
        OTHER,
        "ne pas envoyer d e mail, ne pas envoyer d email, ne pas envoyer de mail, ne pas envoyer de courriel,"
        "ne pas contacter par e mail, ne pas contacter par email, pas d e mail, pas d email, pas de mail,"
        "refus e mail, refus email, refuse les e mails, refuse les emails, do not email, do not e mail, no email,"
        "wants no e mail",
        choices=deciding_values.NO_EMAIL_CHOICES,
    ),
    _build_deciding_field(
        "accepts_image",
        N_("Image rights"),
        OTHER,
        "droit a l image, droit image, autorisation photo, autorisation image, image rights, photo consent",
        keywords=tuple(
            f"{consent} {subject}"
            for consent in ("accept", "accord", "autoris", "consent", "droit")
            for subject in ("image", "photo")
        ),
        excluded_words=(*NEGATIVE_WORDS, *_NOT_IMAGE_CONSENT_WORDS),
        choices=deciding_values.IMAGE_CHOICES,
        column_shape=None,
    ),
    _build_deciding_field(
        "deceased",
        N_("Deceased (yes, or the date)"),
        MEMBERSHIP,
        "date de deces, date du deces, date deces, deces, deces le, decede, decedee, decede e, decede le, decedee le,"
        "decede e le, est decede, annee de deces, dcd, deceased, is deceased, deceased date, date of death,"
        "death date, died, died on, verstorben, sterbedatum, decede oui ou la date, deceased yes or the date",
        choices=deciding_values.DECEASED_CHOICES,
    ),
    _build_field("former_names", N_("Former names"), OTHER, "", read=cell_parsers.parse_name_list),
    _build_field("consents", N_("Consents given and withdrawn"), OTHER, "", read=parse_consent_cell),
    _build_field(
        "notes",
        N_("Notes"),
        OTHER,
        "notes, note, remarques, remarque, remark, remarks, observations, observation, commentaires, commentaire,"
        "info adh, infos, autres informations, informations complementaires, additional information, comments,"
        "comment, divers, memo",
        MultiColumnMode.JOINED,
        read=cell_parsers.parse_multiline,
        column_shape=cells.are_remarks,
        is_strict=False,
        is_added=True,
    ),
    # An expiry date means that a renewal is due, not that the member left.
    _build_field(
        KEPT_AS_EXTRA,
        N_("Other information (kept on the record)"),
        OTHER,
        "other information kept on the record, groupes,"
        "date fin adhesion, date de fin d adhesion, date de fin adhesion,"
        "fin adhesion, fin d adhesion, date d expiration, date expiration, expiration, expire le, date d echeance,"
        "date echeance, echeance, date de fin de validite, fin de validite, valable jusqu au, valide jusqu au,"
        "a jour jusqu au, adhesion jusqu au, date de fin, end of membership, membership end, expiry date",
        MultiColumnMode.JOINED,
        column_shape=None,
        is_written=False,
    ),
    _build_field(
        "order_status",
        N_("Status of the order"),
        OTHER,
        "statut de la commande, statut commande",
        read=cell_parsers.parse_cancelled_status,
        is_written=False,
    ),
    _build_field(
        "ordered_on",
        N_("Date of the order"),
        OTHER,
        "date de la commande, date commande, date de commande,order date",
        tense=DateTense.PAST,
        is_written=False,
    ),
)

# The fields of one contact, which are repeated under the keys ``contact.1.email``, ``contact.2.email``…
_build_contact_field = partial(MemberImportField, group=CONTACT)
_CONTACT_FIELDS = (
    _build_contact_field(key="civility", title=N_("Contact {number} – civility")),
    _build_contact_field(key="first_name", title=N_("Contact {number} – first name")),
    _build_contact_field(key="last_name", title=N_("Contact {number} – family name")),
    _build_contact_field(key="name", title=N_("Contact {number} – full name"), is_written=False),
    _build_contact_field(key="function", title=N_("Contact {number} – function")),
    _build_contact_field(key="email", title=N_("Contact {number} – e-mail"), shape=cells.is_email),
    _build_contact_field(key="phone", title=N_("Contact {number} – telephone")),
    _build_contact_field(key="mobile", title=N_("Contact {number} – mobile")),
    _build_contact_field(key="born_on", title=N_("Contact {number} – born on")),
    _build_contact_field(key="profession", title=N_("Contact {number} – profession")),
    _build_contact_field(key="nationality", title=N_("Contact {number} – nationality")),
    _build_contact_field(
        key="roles", title=N_("Contact {number} – roles"), read=cell_parsers.build_choice_parser(parse_contact_roles)
    ),
    _build_contact_field(key="since", title=N_("Contact {number} – since"), tense=DateTense.EITHER),
)


class _AddressPart(NamedTuple):
    """Describe one line of the postal and billing addresses."""

    key: str
    postal_title: str
    billing_title: str
    header_endings: str  # what follows « adresse d envoi » in a header, separated by commas; one may be empty


_ADDRESS_PARTS = (
    _AddressPart(
        "name", N_("Postal address – addressee"), N_("Billing address – addressee"), "destinataire, addressee"
    ),
    _AddressPart("attention", N_("Postal address – for"), N_("Billing address – for"), "a l attention de"),
    _AddressPart(
        "building", N_("Postal address – building"), N_("Billing address – building"), "batiment, complement, building"
    ),
    _AddressPart("street", N_("Postal address – street"), N_("Billing address – street"), "rue, voie, "),
    _AddressPart(
        "locality", N_("Postal address – locality"), N_("Billing address – locality"), "lieu dit, bp lieu dit"
    ),
    _AddressPart("postcode", N_("Postal address – postcode"), N_("Billing address – postcode"), "code postal, cp"),
    _AddressPart("city", N_("Postal address – city"), N_("Billing address – city"), "ville, commune"),
    _AddressPart("country", N_("Postal address – country"), N_("Billing address – country"), "pays"),
)


def _iter_fields() -> Iterator[MemberImportField]:
    yield from _MEMBER_FIELDS

    for number in range(1, MAX_CONTACTS + 1):
        for field in _CONTACT_FIELDS:
            yield replace(field, key=f"contact.{number}.{field.key}", number=number)

    for part in _ADDRESS_PARTS:
        endings = part.header_endings.split(",")
        headers = ",".join(f"adresse {use} {ending}" for use in ("d envoi", "de correspondance") for ending in endings)
        yield _build_field(f"postal.{part.key}", part.postal_title, POSTAL, headers, column_shape=None)

    for part in _ADDRESS_PARTS:
        yield MemberImportField(key=f"billing.{part.key}", title=part.billing_title, group=BILLING)

    yield MemberImportField(
        key="billing_email",
        title=N_("E-mail for invoices"),
        group=BILLING,
        read=cell_parsers.parse_email_cell,
        shape=cells.is_email,
        is_written=False,
    )


FIELDS = tuple(_iter_fields())
BY_KEY = {field.key: field for field in FIELDS}

# Words of headers that ask for another consent than the newsletter's.
_OTHER_CONSENTS = (
    *("adresse", "ag", "annuaire", "convocation", "diffuser", "diffusion", "facture", "partage", "partager"),
    *("partenaire", "publication", "recu", "tier"),
)

MATCHED_FIELDS = (
    # These headers mean a field only with more telling cells than its usual headers need.
    _build_field(
        "number",
        "",
        IDENTITY,
        "",
        vague="n, no, id",
        column_shape=cells.are_identifiers,
        excluded_words=("adhesion", "adresse", "entreprise", "organisation", "structure"),
    ),
    _build_field("number", "", IDENTITY, "", vague="numero, num", column_shape=cells.are_codes),
    _build_field("category", "", MEMBERSHIP, "", vague="statut, status, qualite", column_shape=are_member_categories),
    _build_field("category", "", MEMBERSHIP, "", vague="adhesion, membership", column_shape=cells.are_repeated_labels),
    ImportField(
        key="state",
        title="",
        keywords=("etat", "statut", "status"),
        excluded_words=(
            *sorted(PAYMENT_WORDS - {"etat"}),
            "certificat",
            "commande",
            "cotisation",
            "facture",
            "payment",
            "photo",
        ),
        column_shape=has_withdrawals,
    ),
    ImportField(
        key="accepts_newsletter",
        title="",
        keywords=tuple(
            f"{consent} {medium}"
            for consent in ("accept", "accord", "autoris", "consent", "recevoir")
            for medium in ("courriel", "email", "mail")
        ),
        excluded_words=(*NEGATIVE_WORDS, *_OTHER_CONSENTS),
        shape=cells.is_yes_no,
    ),
    *FIELDS,
)
"""Everything that the matcher looks for in a list of members."""


def get_base_field(key: str) -> MemberImportField:
    """Return the general field behind a contact or address key: ``contact.2.email`` gives the e-mail field."""
    return BY_KEY.get(key.rpartition(".")[2]) or BY_KEY[key]
