"""Test mapping the columns of lists exported by other programs. The people in them are invented."""

from __future__ import annotations

import pytest

from secretariat.features.member_import.column_detection import detect_column_mapping
from secretariat.formats.table_reader import read_table

pytestmark = pytest.mark.quick

# Each layout is a header, its members, then the expected field keys, with « - » for a column that is left out.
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
        "first_name last_name name email profession extra notes mobile phone extra postcode",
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
        "civility number last_name first_name extra street postcode city country mobile email born_on accepts_image",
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
        "- number name first_name last_name email mobile phone",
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
    "football players": (
        "Numéro club;Nom club;Numéro personne;Numéro licence;Nom, prénom;Civilité;Né(e) le;Lieu de naissance;Sexe;"
        "Nationalité;Statut photo;Complément;Voie-rue;Lieu-dit;Code postal;Bureau distributeur;Pays ou DOM-TOM;"
        "Code INSEE;Enregistrement;Type licence;Sous catégorie;Téléphone domicile;Mobile personnel;"
        "Email principal;Nom, prénom repr légal 1;Tel mobile repr légal 1;Email repr légal 1",
        "512345;US Marais;2546011101;9603011101;AUBERT Léo;M.;12/03/2014;NIORT;M;F;Validée;Bât B;12 rue Haute;;"
        "79000;NIORT;FRANCE;79191;02/07/2026;Libre;U13;0549123401;0612345601;a@example.org;AUBERT Claire;"
        "0698765401;ca@example.org",
        "512345;US Marais;2546011102;9603011102;CARON Paul;M.;02/04/1990;PARIS;M;F;Validée;;3 quai du Port;"
        "Le Bourg;79510;COULON;FRANCE;79100;03/07/2026;Dirigeant;Dirigeant;;0612345602;b@example.org;;;",
        "512345;US Marais;2546011103;9603011103;ROUX Inès;Mme;05/11/2012;NIORT;F;F;Refusée;;8 rue Basse;;79000;"
        "NIORT;FRANCE;79191;03/07/2026;Libre;U15 F;;0612345603;c@example.org;ROUX Marc;0698765403;mr@example.org",
        "extra extra number extra listed_name civility born_on extra extra nationality - building street locality "
        "postcode city country extra extra extra extra phone mobile email extra extra extra",
    ),
    "football clubs": (
        "Numéro;Club;Gestionnaire;Voie-rue (club);Complément (club);Code postal (club);Bureau distributeur (club);"
        "Email officiel club;Civilité;Nom;Prénom;Mobile personnel correspondant;Email principal correspondant",
        "512345;US Marais;79;12 rue Haute;Stade;79000;NIORT;usm@example.org;Mme;AUBERT;Claire;0612345601;a@example.org",
        "512346;FC Coulon;79;3 quai du Port;;79510;COULON;fcc@example.org;M.;CARON;Paul;0612345602;b@example.org",
        "number name extra street building postcode city email civility last_name first_name contact.1.mobile "
        "contact.1.email",
    ),
    "brevo": (
        "CONTACT ID;EMAIL;NOM;PRENOM;SMS;LANDLINE_NUMBER;WHATSAPP;EXT_ID;JOB_TITLE;LINKEDIN;CONTACT_TIMEZONE;"
        "DOUBLE_OPT-IN;OPT_IN;ADDED_TIME;MODIFIED_TIME",
        "41;a@example.org;Aubert;Claire;33612345601;33549123401;33612345601;X1;Infirmière;"
        "https://linkedin.com/in/a;Europe/Paris;Yes;Yes;02-03-2024;05-03-2025",
        "57;b@example.org;Caron;Paul;33612345602;;;X2;Maçon;;Europe/Paris;No;No;04-03-2024;05-03-2025",
        "number email last_name first_name mobile phone - - profession extra extra extra accepts_newsletter extra -",
    ),
    "odoo": (
        "Nom complet;Est une société;Téléphone;E-mail;Vendeur;Activités;Rue;Rue 2;Code postal;Ville;État;Pays;"
        "N° TVA;Lien du site web;Étiquettes;Langue;Statut actuel de l'adhésion;Date de début de l'adhésion;"
        "Date de fin de l'adhésion",
        "Tannerie du Port;True;+33 5 45 12 34 01;t@example.org;Camille Morel;;12 rue Haute;Bât B;16000;Angoulême;"
        "Charente;France;FR44732829320;https://t.example.org;Cuir;French / Français;Membre payant;2026-01-01;"
        "2026-12-31",
        "Verrerie Noël;True;+33 5 45 12 34 02;v@example.org;Camille Morel;Appel;3 quai du Port;;16100;Cognac;"
        "Charente;France;;;Verre;French / Français;Membre facturé;2026-02-01;2026-12-31",
        "name extra phone email extra extra street building postcode city extra country vat_number website "
        "domains - category joined_on extra",
    ),
    "google form": (
        "Horodateur;Adresse e-mail;NOM de l'enfant;Prénom de l'enfant;Date de naissance de l'enfant;"
        "Classe à la rentrée;Quelle est votre adresse postale complète ?;Nom et prénom du responsable légal;"
        "Numéro de téléphone du responsable légal;Personne à prévenir en cas d'urgence (nom et téléphone);"
        "Nom du médecin traitant;J'autorise l'association à utiliser les photos de mon enfant;"
        "Souhaitez-vous recevoir notre newsletter ?;Avez-vous des remarques ou des questions ?",
        "01/09/2026 18:12:05;a@example.org;Aubert;Léo;12/03/2016;CM1;12 rue Haute 79000 Niort;Aubert Claire;"
        "0612345601;Marc Blanc 0698765401;Dr Roy;Oui;Oui;Asthme",
        "02/09/2026 10:02:05;b@example.org;Caron;Inès;02/04/2018;CE1;3 quai du Port 79510 Coulon;Caron Paul;"
        "0612345602;Eve Noir 0698765402;Dr Petit;Non;Non;",
        "extra email last_name first_name born_on extra street extra extra extra extra accepts_image "
        "accepts_newsletter notes",
    ),
    "shopify": (
        "Customer ID;First Name;Last Name;Email;Accepts Email Marketing;Default Address Company;"
        "Default Address Address1;Default Address Address2;Default Address City;Default Address Province Code;"
        "Default Address Country Code;Default Address Zip;Default Address Phone;Phone;Accepts SMS Marketing;"
        "Total Spent;Total Orders;Note;Tax Exempt;Tags",
        "7012345678901;Claire;Aubert;a@example.org;yes;Tannerie du Port;12 rue Haute;Apt 3;Niort;;FR;79000;"
        "+33549123401;+33612345601;no;30.00;1;Fidèle;no;vip",
        "7012345678955;Paul;Caron;b@example.org;no;;3 quai du Port;;Coulon;;FR;79510;;+33612345602;no;0.00;0;;no;",
        "- first_name last_name email accepts_newsletter name street building city departement country postcode "
        "phone phone extra extra extra notes extra domains",
    ),
    "cluster with advisers": (
        "Entreprise adhérente;Activité;Adresse du site;CP;Localité;Standard;Site;Effectif 2025;CA (k€);"
        "Président - Nom;Président - Prénom;Président - Mail;Référent RH - Nom;Référent RH - Prénom;"
        "Référent RH - Mail;Chargé de mission;Tél. chargé de mission;Année d'adhésion",
        "Tannerie du Port;Cuir;12 rue Haute;16000;Angoulême;05 45 12 34 01;www.t.example.org;12;1200;Aubert;"
        "Claire;a@example.org;Roux;Eve;e@example.org;Camille Morel;06 00 00 00 01;2019",
        "Verrerie Noël;Verre;3 quai du Port;16100;Cognac;05 45 12 34 02;www.v.example.org;40;5400;Caron;Paul;"
        "b@example.org;Blanc;Marc;m@example.org;Camille Morel;06 00 00 00 01;2021",
        "name extra street postcode city phone website headcount turnover contact.1.last_name contact.1.first_name "
        "contact.1.email contact.2.last_name contact.2.first_name contact.2.email extra extra joined_on",
    ),
}


@pytest.mark.parametrize("name", LAYOUTS)
def test_the_columns_of_other_programs_are_understood(name: str) -> None:
    *lines, expected = LAYOUTS[name]
    table = read_table("\n".join(lines).encode())
    assert [key or "-" for key in detect_column_mapping(table).keys] == expected.split()
