"""Turns a question into the keywords under which the manual may have its answer."""

import re
from collections.abc import Collection, Mapping

WORD = re.compile(r"[^\W_]+")
OPENING = re.compile(r"^(how (do|can) (i|we|you)|how to|where (do|can) i|i want to|hoe (kan|moet) ik) (?=\S)")
MIN_PREFIX = 3
MAX_COMPLETIONS = 8
MAX_KEYWORDS = 8
LONGEST_SYNONYM = 3
STOP_WORDS = frozenset(
    """
    a an and any are as at be by can could do does for from get has have how i if in into is it me my of on or
    our should that the there this to use using via want was we what when where which why will with without you your
    de een en het hoe ik kan met mijn naar op van voor waar waarom wat
    """.split()
)
MANUAL_TERMS: Mapping[str, str] = {
    "machine": "vm, vms, virtual machine, virtual machines, virtuele machine",
    "node": "host, hosts, knooppunten",
    "checkpoint": "snapshot, snapshots, controlepunt",
    "live migration": "vmotion",
    "load balancing": "drs, rebalance, taakverdeling",
    "restart": "reboot, herstarten",
    "shut down": "shutdown, afsluiten",
    "failover": "fail over",
    "power outage": "power failure, stroomuitval, stroomonderbreking",
    "fails": "cannot, can t, cant, won t, unable, not working, breaks, mislukt",
    "account": "user, users, gebruiker",
    "volume": "lun, datastore",
    "disk": "schijf, schijven",
    "forgot": "forgotten, vergeten",
    "fail count": "failcount",
    "anti affinity": "antiaffinity",
    "sign out": "logout, log out, afmelden",
    "fence": "stonith",
    "memory": "ram, geheugen",
    "processor": "cpu, cpus, vcpu",
    "expand": "resize, extend, grow, vergroten",
    "patching": "updates, patchen",
    "sign in": "login, log in, logon, aanmelden, inloggen",
    "sso": "single sign on, company account, eenmalige aanmelding",
    "2fa": "mfa, multi factor, two factor, tweeledige verificatie, tweestapsverificatie",
    "active directory": "ad",
    "entra": "azure ad",
    "rights": "permission, permissions, rechten, machtigingen",
    "https": "ssl, tls",
    "e mail": "email, emails",
    "alert": "notification, notifications, notify, alarm, alarmen, meldingen",
    "wall": "tv, wallboard",
    "high availability": "ha, hoge beschikbaarheid",
    "roll back": "rollback",
    "backup": "back up",
    "restore": "herstellen, terugzetten",
    "upgrade": "upgraden",
    "install": "installeren, installatie",
    "password": "wachtwoord",
    "certificate": "cert, certificaat",
    "postgresql": "postgres",
    "retention": "bewaartermijn",
    "dry run": "dryrun, proefrun",
    "django admin": "django beheer",
    "audit log": "auditlogboek",
    "troubleshooting": "probleemoplossing, problemen oplossen",
}
"""Terms of the manual, each with other English and Dutch words for it."""
SYNONYMS = {synonym: term for term, synonyms in MANUAL_TERMS.items() for synonym in synonyms.split(", ")}

Keyword = tuple[str, ...]
"""Phrases of which a text must contain one."""


def keywords(question: str, known: Collection[str], translations: Mapping[str, str]) -> list[Keyword]:
    """Return the keywords of a normalized question. Its last word may be the beginning of a known one.

    Words that are joined by punctuation, such as "on-fail", are one phrase.
    """
    synonyms = {**translations, **SYNONYMS}
    rest = [phrase for piece in question.split() if (phrase := words_only(piece))]
    found: list[Keyword] = []
    while rest:
        length = next((count for count in range(LONGEST_SYNONYM, 1, -1) if " ".join(rest[:count]) in synonyms), 1)
        phrase, rest = " ".join(rest[:length]), rest[length:]
        if phrase in synonyms:
            found.append((phrase, synonyms[phrase]))
        elif phrase not in STOP_WORDS:
            found.append((phrase,) if rest else (phrase, *_completions(phrase, known)))
    return list(dict.fromkeys(found))[:MAX_KEYWORDS]


def task_of(question: str) -> str:
    """Return "add a user" from the normalized question "how do i add a user?". Other texts stay as they are."""
    task = OPENING.sub("", question)
    return question if task == question else task.rstrip("? ")


def words_only(text: str) -> str:
    """Return the words in lower case, without punctuation."""
    return " ".join(WORD.findall(text.casefold()))


def _completions(phrase: str, known: Collection[str]) -> list[str]:
    last = phrase.split()[-1]
    if last in known or len(phrase) < MIN_PREFIX or not last.isalpha():
        return []
    words = sorted((word for word in known if word.startswith(last)), key=lambda word: (len(word), word))
    return [phrase.removesuffix(last) + word for word in words[:MAX_COMPLETIONS]]
