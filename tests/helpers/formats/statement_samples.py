"""Provide the same four invented transactions of March 2026 in many bank statement formats."""

from __future__ import annotations

LINES = [
    ("2026-03-02", 48000, "VIR SEPA ALIZE SAS"),
    ("2026-03-13", -1290, "FRAIS TENUE DE COMPTE"),
    ("2026-03-13", -4788, "PRLV SEPA HEBERGEUR"),
    ("2026-03-16", 123456, "REMISE 3 CHEQUES"),
]

_DEBIT_CREDIT_ROWS = """02/03/2026;VIR SEPA ALIZE SAS;{0};480,00{1}
13/03/2026;FRAIS TENUE DE COMPTE;{2}12,90;{1}
13/03/2026;PRLV SEPA HEBERGEUR;{2}47,88;{1}
16/03/2026;REMISE 3 CHEQUES;{0};1 234,56{1}
"""
_SIGNED_AMOUNT_ROWS = """02/03/2026;02/03/2026;VIR SEPA ALIZE SAS;480,00
13/03/2026;13/03/2026;FRAIS TENUE DE COMPTE;-12,90
13/03/2026;13/03/2026;PRLV SEPA HEBERGEUR;-47,88
16/03/2026;17/03/2026;REMISE 3 CHEQUES;1 234,56
"""

LISTS = {
    "Crédit agricole": """
Téléchargement du  19/03/2026;

ASSOCIATION D'ESSAI
Compte de Dépôt carte n° 04106119371;
Solde au 16/03/2026 2 653,78 €
Liste des opérations du compte entre le 01/03/2026 et le 16/03/2026;

Date;Libellé;Débit euros;Crédit euros;
"""
    + _DEBIT_CREDIT_ROWS.format("", ";", ""),
    "Fortuneo": "Date opération;libellé;Débit;Crédit;\n" + _DEBIT_CREDIT_ROWS.format("", ";", "-"),
    "Crédit mutuel": """Date;Date de valeur;Débit;Crédit;Libellé;Solde
16/03/2026;17/03/2026;;1234,56;REMISE 3 CHEQUES;2653,78
13/03/2026;13/03/2026;-47,88;;PRLV SEPA HEBERGEUR;1419,22
13/03/2026;13/03/2026;-12,90;;FRAIS TENUE DE COMPTE;1467,10
02/03/2026;02/03/2026;;480,00;VIR SEPA ALIZE SAS;1480,00
""",
    "Caisse d'épargne, ancien": """Code de la banque : 17515;Code de l'agence : 90000;Date de début : 01/03/2026
Numéro de compte : 04123456789;Nom du compte : ASSO;Devise : EUR;

Solde en fin de période;;;;2653,78
Date;Numéro d'opération;Libellé;Débit;Crédit;Détail;
02/03/26;1;VIR SEPA ALIZE SAS;;+480,00;;
13/03/26;2;FRAIS TENUE DE COMPTE;-12,90;;;
13/03/26;3;PRLV SEPA HEBERGEUR;-47,88;;;
16/03/26;4;REMISE 3 CHEQUES;;+1234,56;;
Solde en début de période;;;;1000,00
""",
    "Caisse d'épargne, banque populaire": """\
Date de comptabilisation;Libelle simplifie;Libelle operation;Reference;Informations complementaires;Type operation;\
Categorie;Sous categorie;Debit;Credit;Date operation;Date de valeur;Pointage operation
02/03/2026;ALIZE SAS;VIR SEPA ALIZE SAS;A1;;Virement recu;Revenus;Autres;;+480,00;01/03/2026;02/03/2026;0
13/03/2026;FRAIS;FRAIS TENUE DE COMPTE;A2;;Frais;Banque;Frais;-12,90;;13/03/2026;13/03/2026;0
13/03/2026;HEBERGEUR;PRLV SEPA HEBERGEUR;A3;;Prelevement;Charges;Web;-47,88;;13/03/2026;13/03/2026;0
16/03/2026;REMISE;REMISE 3 CHEQUES;A4;;Remise;Revenus;Autres;;+1234,56;16/03/2026;17/03/2026;0
""",
    "BNP, sans en-têtes": "Compte courant;Asso;****1234;16/03/2026;;2 653,78\n"
    + _SIGNED_AMOUNT_ROWS.replace(";VIR", ";;VIR")
    .replace(";FRAIS", ";;FRAIS")
    .replace(";PRLV", ";;PRLV")
    .replace(";REMISE", ";;REMISE"),
    "BNP, avec en-têtes": "Date opération;Date valeur;Libellé;Montant\n" + _SIGNED_AMOUNT_ROWS,
    "Société générale": """="0000000012345678";01/03/2026;16/03/2026;4;16/03/2026;2653,78 EUR

Date de l'opération;Libellé;Détail de l'écriture;Montant de l'opération;Devise
02/03/2026;VIR SEPA;VIR SEPA ALIZE SAS;480,00;EUR
13/03/2026;FRAIS;FRAIS TENUE DE COMPTE;-12,90;EUR
13/03/2026;PRLV SEPA;PRLV SEPA HEBERGEUR;-47,88;EUR
16/03/2026;REMISE;REMISE 3 CHEQUES;1234,56;EUR
""",
    "La Banque postale": """Numéro Compte   ;5380245H033
Type         ;CCP
Compte tenu en  ;euros
Date            ;16/03/2026
Solde (EUROS)   ;2653,78
Solde (FRANCS)  ;17407,66

Date;Libellé;Montant(EUROS);Montant(FRANCS)
16/03/2026;REMISE 3 CHEQUES;1234,56;8098,18
13/03/2026;PRLV SEPA HEBERGEUR;-47,88;-314,07
13/03/2026;FRAIS TENUE DE COMPTE;-12,90;-84,62
02/03/2026;VIR SEPA ALIZE SAS;480,00;3148,59
""",
    "BoursoBank": """\
dateOp;dateVal;label;category;categoryParent;supplierFound;amount;comment;accountNum;accountLabel;accountbalance
2026-03-16;2026-03-17;"REMISE 3 CHEQUES";"Remise";"Revenus";"";1 234,56;"";00040123456;"Asso";2653.78
2026-03-13;2026-03-13;"PRLV SEPA HEBERGEUR";"Web";"Charges";"hébergeur";-47,88;"";00040123456;"Asso";2653.78
2026-03-13;2026-03-13;"FRAIS TENUE DE COMPTE";"Frais";"Banque";"";-12,90;"";00040123456;"Asso";2653.78
2026-03-02;2026-03-02;"VIR SEPA ALIZE SAS";"Virement";"Revenus";"";480,00;"";00040123456;"Asso";2653.78
""",
    "Shine": """\
Transaction ID;Date de la valeur;Date d'opération;IBAN;Type de transaction;Transaction personnelle;Category;\
Débit;Crédit;Solde mouvement;Solde bancaire;Libellé;Nom de la contrepartie;Montant HT;Montant de TVA total
t1;02/03/2026;02/03/2026;FR7630003001001234567890135;Virement;Non;;;480;1480;1480;VIR SEPA ALIZE SAS;Alizé;;
t2;13/03/2026;13/03/2026;FR7630003001001234567890135;Frais;Non;;12,9;;1467,1;1467,1;FRAIS TENUE DE COMPTE;;;
t3;13/03/2026;13/03/2026;FR7630003001001234567890135;Prélèvement;Non;;47,88;;1419,22;1419,22;PRLV SEPA HEBERGEUR;;39,9;
t4;16/03/2026;16/03/2026;FR7630003001001234567890135;Remise;Non;;;1234,56;2653,78;2653,78;REMISE 3 CHEQUES;;;
""",
    "en anglais": """Date,Description,Money out,Money in,Balance
02 Mar 2026,VIR SEPA ALIZE SAS,,480.00,"1,480.00"
13 Mar 2026,FRAIS TENUE DE COMPTE,12.90,,"1,467.10"
13 Mar 2026,PRLV SEPA HEBERGEUR,47.88,,"1,419.22"
16 Mar 2026,REMISE 3 CHEQUES,,"1,234.56","2,653.78"
""",
    "jours américains": """Posted Date,Description,Amount
03/02/2026,VIR SEPA ALIZE SAS,480.00
03/13/2026,FRAIS TENUE DE COMPTE,-12.90
03/13/2026,PRLV SEPA HEBERGEUR,-47.88
03/16/2026,REMISE 3 CHEQUES,"1,234.56"
""",
    "débit ou crédit à côté du montant": """Datum;Omschrijving;Af Bij;Bedrag (EUR)
20260302;VIR SEPA ALIZE SAS;Bij;480,00
20260313;FRAIS TENUE DE COMPTE;Af;12,90
20260313;PRLV SEPA HEBERGEUR;Af;47,88
20260316;REMISE 3 CHEQUES;Bij;1234,56
""",
    "allemand, d'une ligne à l'autre un autre compte en face": """\
"Auftragskonto";"Buchungstag";"Valutadatum";"Verwendungszweck";"Zahlungspflichtiger";"Kontonummer";"Betrag";"Waehrung"
"DE02120300000000202051";"02.03.26";"02.03.26";"VIR SEPA ALIZE SAS";"Alizé";"DE02100500000054540402";"480,00";"EUR"
"DE02120300000000202051";"13.03.26";"13.03.26";"FRAIS TENUE DE COMPTE";"";"DE02300209000106531065";"-12,90";"EUR"
"DE02120300000000202051";"13.03.26";"13.03.26";"PRLV SEPA HEBERGEUR";"";"DE02200505501015871393";"-47,88";"EUR"
"DE02120300000000202051";"16.03.26";"17.03.26";"REMISE 3 CHEQUES";"";"DE02701500000000594937";"1.234,56";"EUR"
""",
    "belge, un seul côté porte un nom connu": """\
Rekeningnummer;Munt;Datum;Omschrijving;Valuta;Bedrag;Saldo;credit;debit.
BE68539007547034;EUR;02/03/2026;VIR SEPA ALIZE SAS;02/03/2026;480,00;1480,00;480,00;
BE68539007547034;EUR;13/03/2026;FRAIS TENUE DE COMPTE;13/03/2026;-12,90;1467,10;;-12,90
BE68539007547034;EUR;13/03/2026;PRLV SEPA HEBERGEUR;13/03/2026;-47,88;1419,22;;-47,88
BE68539007547034;EUR;16/03/2026;REMISE 3 CHEQUES;17/03/2026;1234,56;2653,78;1234,56;
""".replace("debit.", "af te schrijven bedragen"),
    "QIF": """!Type:Bank
D03/02/26
T480.00
PVIR SEPA ALIZE SAS
^
D03/13/26
T-12.90
PFRAIS TENUE DE COMPTE
^
D03/13/26
T-47.88
PPRLV SEPA HEBERGEUR
^
D03/16/26
T1,234.56
PREMISE 3 CHEQUES
^
""",
}

HELLOASSO = (
    "Référence commande;Date de la commande;Statut de la commande;Nom payeur;Email payeur;Tarif;Montant tarif\n"
    "1;01/02/2026 14:25;Validé;Aubert;claire@abeille.example;Cotisation;60,00\n"
    "2;02/02/2026 09:00;Annulé;Odin;hugo@ecume.example;Cotisation;60,00\n"
)

CFONB = """\
0199999....00001EUR2.00012345678..310826..................................................0000000125000{................
0499999....00001EUR2.0001234567805010926..010926VIR.SEPA.RECU.ACME.NUMERIQUE.....0000001..0000000004800{COT-2026-0042...
0599999....00001EUR2.0001234567805010926.....NPYACME.NUMERIQUE.SAS......................................................
0599999....00001EUR2.0001234567805010926.....LCCCOTISATION.2026.COT-2026-0042...........................................
0499999....00001EUR2.0001234567802020926..030926REM.CHQ.3.CHEQUES................0000002..0000000008355{REM-2026-007....
0499999....00001EUR2.0001234567862020926..020926FRAIS.TENUE.DE.COMPTE............0000003..0000000000129}................
0499999....00001EUR2.0001234567808030926..030926PRLV.SEPA.HEBERGEUR..............0000004..0000000000478QFA20260903......
0799999....00001EUR2.00012345678..030926..................................................0000000137547B................
""".replace(".", " ")

CFONB_FRANCS = """\
0114889....00081XPF0.00098765432..310826..................................................0000000150000{................
0414889....00081XPF0.0009876543205010926..010926VIR.RECU.CAILLOU.DIGITAL.SARL....0000001..0000000006000{COT-2026-0007...
0414889....00081XPF0.0009876543262010926..010926COMMISSION.......................0000002..0000000000031N................
0714889....00081XPF0.00098765432..010926..................................................0000000155968E................
""".replace(".", " ")

OFX = """OFXHEADER:100
DATA:OFXSGML
CHARSET:1252

<OFX><BANKMSGSRSV1><STMTTRNRS><STMTRS><CURDEF>EUR
<BANKACCTFROM><BANKID>99999<BRANCHID>00001<ACCTID>00012345678<ACCTTYPE>CHECKING</BANKACCTFROM>
<BANKTRANLIST><DTSTART>20260301<DTEND>20260316
<STMTTRN><TRNTYPE>CREDIT<DTPOSTED>20260302<TRNAMT>+480,00<FITID>1<NAME>VIR SEPA<MEMO>VIR SEPA ALIZE SAS</STMTTRN>
<STMTTRN><TRNTYPE>DEBIT<DTPOSTED>20260313<TRNAMT>-12.90<FITID>2<NAME>FRAIS TENUE DE COMPTE</STMTTRN>
<STMTTRN><TRNTYPE>DEBIT<DTPOSTED>20260313<TRNAMT>-47.88<FITID>3<NAME>PRLV SEPA HEBERGEUR
<STMTTRN><TRNTYPE>CREDIT<DTPOSTED>20260316120000<TRNAMT>1234.56<FITID>4<NAME>REMISE 3 CHEQUES</STMTTRN>
</BANKTRANLIST><LEDGERBAL><BALAMT>2653.78<DTASOF>20260316</LEDGERBAL>
<AVAILBAL><BALAMT>3000.00<DTASOF>20260316</AVAILBAL></STMTRS></STMTTRNRS></BANKMSGSRSV1></OFX>
"""


def camt(version: str = "08") -> str:
    """Return the four transactions as ISO 20022 XML; version 08 nests the payer name and status deeper."""
    state = "<Cd>{0}</Cd>" if version == "08" else "{0}"
    name = "<Pty><Nm>{0}</Nm></Pty>" if version == "08" else "<Nm>{0}</Nm>"

    def entry(day: str, amount: int, text: str, booked: str = "BOOK") -> str:
        side = "CRDT" if amount > 0 else "DBIT"
        return (
            f"<Ntry><Amt Ccy='EUR'>{abs(amount) / 100:.2f}</Amt><CdtDbtInd>{side}</CdtDbtInd>"
            f"<Sts>{state.format(booked)}</Sts><BookgDt><Dt>{day}</Dt></BookgDt><NtryDtls><TxDtls><Refs><EndToEndId>"
            f"NOTPROVIDED</EndToEndId></Refs><RltdPties><Dbtr>{name.format('Payeur')}</Dbtr><Cdtr>{name.format('Payé')}"
            f"</Cdtr></RltdPties><RmtInf><Ustrd>{text}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>"
        )

    def balance(kind: str, amount: str, day: str) -> str:
        return (
            f"<Bal><Tp><CdOrPrtry><Cd>{kind}</Cd></CdOrPrtry></Tp><Amt Ccy='EUR'>{amount}</Amt>"
            f"<CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>{day}</Dt></Dt></Bal>"
        )

    return (
        "<?xml version='1.0' encoding='UTF-8'?>"
        f"<Document xmlns='urn:iso:std:iso:20022:tech:xsd:camt.053.001.{version}'>"
        "<BkToCstmrStmt><Stmt><Acct><Id><IBAN>FR7699999000010001234567809</IBAN></Id><Ccy>EUR</Ccy></Acct>"
        f"{balance('OPBD', '1000.00', '2026-03-01')}{balance('CLBD', '2653.78', '2026-03-16')}"
        f"{''.join(entry(*line) for line in LINES)}{entry('2026-03-17', 100, 'À venir', 'PDNG')}"
        "</Stmt></BkToCstmrStmt></Document>"
    )
