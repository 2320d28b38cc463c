"""Keeps secrets and control characters out of the output."""
import os
import re

# Lists the names of the parameters into which a secret of the design was filled
HIDDEN_NAMES_FILE = "hidden"
# A shorter secret is masked only where it is a whole value
SHORTEST_SECRET_WITHIN = 8

SECRET_WORDS = (
    r"password|passwd|passphrase|passcode|pass|pwd|secret|secret[_-]?key|private[_-]?key|api[_-]?key|token"
    r"|secret[_-]access[_-]key|erlang[_-]cookie|(?:db|require|admin|root)pass"
)
SECRET_NAME = re.compile(r"(?i)(.*[_-])?(" + SECRET_WORDS + r"|community|hexadecimal[_-]kg)|.*(password|passwd)")
SECRET_VALUE = re.compile(
    "|".join(
        [
            r"(?i)(" + SECRET_WORDS + r""")["']?\s*[=:]\s*\S""",
            r"--[\w-]*(" + SECRET_WORDS + r")\s+\S",
            r"://[^/@\s]*:[^/@\s]+@",
            r"https?://\S*(hook|[@=]|/\S*[a-z0-9]{6})|(^|\s)(-p\S|-[uU]\s*\S+[:%]\S)|user(name)?=[^\s,]+%",
            r"""(?:://|^|[\s,;="'])[A-Za-z0-9._%+-]*:([^\s:@/,;"']+)@[A-Za-z0-9\[]""",
        ]
    )
)
ALERT_SECRET_NAME = re.compile(r"(?i)(.*[ _-])?(webhook([_-]?url)?|key|auth|credentials?)|.*token")


def from_environment(variable):
    """Reads a variable as UTF-8 in every locale."""
    return os.environb.get(variable.encode(), b"").decode()


def hide_parameter(name):
    with open(HIDDEN_NAMES_FILE, "a", encoding="utf-8") as file:
        print(name, file=file)


def hidden_parameters():
    if not os.path.exists(HIDDEN_NAMES_FILE):
        return []
    with open(HIDDEN_NAMES_FILE, encoding="utf-8") as file:
        return file.read().split()


def contains_given_secret(value):
    secrets = filter(None, map(from_environment, os.environ.get("SECRETS", "").split()))
    return any(secret == value or len(secret) >= SHORTEST_SECRET_WITHIN and secret in value for secret in secrets)


def is_secret(label, value):
    parameter = re.sub(r"( if .*| \(\d+\))$", "", label, flags=re.S).split(" ")[-1]
    if parameter in hidden_parameters() or SECRET_NAME.fullmatch(parameter):
        return True
    return bool(SECRET_VALUE.search(value)) or contains_given_secret(value)


def is_secret_of_alert(label, value):
    """The address of a receiver often contains its token."""
    return is_secret(label, value) or "://" in value or bool(ALERT_SECRET_NAME.fullmatch(label))


def printable(value):
    return value if value.isprintable() else ascii(value)
