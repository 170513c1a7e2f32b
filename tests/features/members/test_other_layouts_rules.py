"""Columns of lists that other programs write: layouts met after the rule was built, the people in them invented."""

from __future__ import annotations

import pytest

from secretariat.features.members.importing.column_mapping import detect_column_mapping
from secretariat.formats.table_reader import read_table

# Header, then two members; below, the fields expected in this order, « - » where a column is left out.
LAYOUTS = {
    "hairdresser": (
        "Civilité;Nom;Prénom;Adresse;Code Postal;Ville;Téléphone;Portable;Email;Date Anniversaire",
        "Mme;Aubert;Claire;12 rue Haute;16000;Angoulême;0545123456;0612345678;claire@example.org;12/04/1975",
        "M;Caron;Bruno;3 quai du Port;16100;Cognac;;0612345679;bruno@example.org;",
        "civility last_name first_name street postcode city phone mobile email born_on",
    ),
    "customers": (
        "Prénom;Nom;Email;Téléphone;Entreprise;Fonction;Source",
        "Jean;Petit;jean@example.org;0612345678;Acme;Directeur;salon",
        "Marie;Roux;marie@example.org;0612345679;Beta SARL;Gérante;site",
        "first_name last_name email phone name function extra",
    ),
    "companies": (
        "SIREN;Raison sociale;SIRET;Date création;Adresse;Code postal;Ville;Nature juridique;Code APE;Effectifs;Taille",
        "732829320;Tannerie du Port;73282932000074;01/02/1998;12 rue Haute;16000;Angoulême;SARL;15.11Z;12;PME",
        "552100554;Verrerie Noël;55210055400013;01/02/1958;3 quai du Port;25600;Sochaux;SA;29.10Z;1200;GE",
        "siren name siret founded_on street postcode city legal_form ape headcount extra",
    ),
    "online offer": (
        "membership_id;first_name;last_name;email;offer;expire_date;status;provisional;notes",
        "A-17;Caterina;Berg;c@example.org;gold;2027-01-20T16:26:29Z;On;false;Import",
        "A-18;Rhea;Lind;r@example.org;gold;2027-01-20T16:26:29Z;On;false;Import",
        "number first_name last_name email extra extra extra extra notes",
    ),
    "switchboard": (
        "First Name;Last Name;Company Name;Email;Job Title;Supervisor;Remark;Mobile;Business Number;Home Fax;Zip Code",
        "Ann;Lee;Acme;ann@example.org;Manager;Bob;VIP;+33612345678;+33545123456;+33545123457;16000",
        "Bo;Kim;Beta;bo@example.org;Clerk;Ann;;+33612345679;;+33545123458;16100",
        "first_name last_name name email function extra notes mobile phone extra postcode",
    ),
    "advisers": (
        "ID CNFS;Prénom;Nom;Raison sociale;Commune;Département;Lot;ID structure;email Pro",
        "101;Alice;Aubert;Mairie de Cognac;Cognac;16;4;55;alice@example.org",
        "102;Bruno;Caron;Mairie de Jarnac;Jarnac;16;4;56;bruno@example.org",
        "- first_name last_name name city departement extra - email",
    ),
    "radio amateurs": (
        "indicatif;nom;prénom;adresse;code postal;commune;département;latitude",
        "F1XYZ;Lefèvre;Émile;12 Rue de l'Église;33000;Bordeaux;Gironde;44,8378",
        "F4ABC;Petit;Anne;3 rue Basse;16000;Angoulême;Charente;45,6",
        "extra last_name first_name street postcode city departement extra",
    ),
    "scouts": (
        "IndividuCivilite.NomCourt;Individu.CodeAdherent;Individu.Nom;Individu.Prenom;Fonction.Code;"
        "Individu.Adresse.Ligne1;Individu.Adresse.CodePostal;Individu.Adresse.Municipalite;Individu.Adresse.Pays;"
        "Individu.TelephonePortable1;Individu.CourrielPersonnel;Individu.DateNaissance;Individu.DroitImage",
        "Mme;140023101;AUBERT;Claire;120;12 rue Haute;16000;ANGOULÊME;FRANCE;0612345601;c@example.org;14/03/1978;Non",
        "M.;140023108;CARON;Bruno;210;3 quai du Port;16100;COGNAC;FRANCE;0612345602;b@example.org;05/11/1969;Oui",
        "civility number last_name first_name extra street postcode city country mobile email born_on extra",
    ),
    "website": (
        "id;firstname;lastname;email;address1;city;state;zipcode;country;phone;membership;fee;joined;expires",
        "212;Claire;Aubert;c@example.org;12 rue Haute;Cognac;Aquitaine;16100;FR;0612345601;Gold;30;01/03/2025;Never",
        "215;Bruno;Caron;b@example.org;3 rue Basse;Cognac;Aquitaine;16100;FR;0612345602;Gold;80;02/04/2025;Never",
        "number first_name last_name email street city extra postcode country phone category extra joined_on extra",
    ),
    "accounts": (
        "Nom du compte;Numéro de compte;Téléphone;Type;Nombre d'employés;Rue (facturation);Ville (facturation);"
        "Propriétaire du compte",
        "Tannerie du Port;CD4500;0545123401;Client;12;12 rue Haute;Angoulême;Camille Morel",
        "Verrerie Noël;CD4501;0545123402;Client;5;3 quai du Port;Cognac;Camille Morel",
        "name number phone category headcount street city extra",
    ),
    "alpine club": (
        "Nr. de l'adresse;Nr. de membre;Code appellation;Nom;Patronyme;Prénom;Sexe;Adresse;Ville;Type de membre;"
        "Catégorie",
        "305411;600112;Madame;Aubert Claire;Aubert;Claire;F;Rue de Carouge 12;Genève;Membre;EINZEL",
        "305424;600129;Monsieur;Benali Wassim;Benali;Wassim;M;Chemin des Vignes 4;Pully;Membre;EINZEL",
        "extra number civility full_name extra first_name extra street city extra category",
    ),
    "pipeline": (
        "Personne - ID;Organisation - ID;Personne - Organisation;Personne - Prénom;Personne - Nom de famille;"
        "Personne - E-mail - Travail;Personne - PORTABLE;Personne - Téléphone - Travail",
        "1180;540;Tannerie du Port;Claire;Aubert;c@example.org;+33612345601;+33545123401",
        "1181;541;Verrerie Noël;Bruno;Caron;b@example.org;+33612345602;+33545123402",
        "number - name first_name last_name email mobile phone",
    ),
    "neighbours": (
        "Civilité;Prénom;Nom;Rue;N°;NPA;Localité;Entrée;Type de contrat",
        "Mme;Claire;Aubert;Rue de Carouge;12;1205;Genève;2015;CDI",
        "M.;Bruno;Caron;Chemin des Vignes;4;1009;Pully;2019;CDD",
        "civility first_name last_name street street postcode city joined_on extra",
    ),
    "address book": (
        "First Name;Last Name;Home Street;Home City;Home State;Home Postal Code;Business Address;Business City;"
        "Business Postal Code",
        "Claire;Aubert;12 rue Haute;Angoulême;Charente;16000;;;",
        "Bruno;Caron;3 quai du Port;Cognac;Charente;16100;14 zone des Rentes;Rochefort;17300",
        "first_name last_name street city extra postcode street city postcode",
    ),
}


@pytest.mark.parametrize("name", LAYOUTS)
def test_the_columns_of_other_programs_are_understood(name: str) -> None:
    *lines, expected = LAYOUTS[name]
    table = read_table("\n".join(lines).encode())
    assert [key or "-" for key in detect_column_mapping(table).keys] == expected.split()
