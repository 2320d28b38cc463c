"""Keeps secrets and control characters out of the output."""
import os
import re

# Lists the names of the parameters into which a secret of the design was filled
HIDDEN_NAMES_FILE = "hidden"
# A shorter secret is masked only where it is a whole value
SHORTEST_SECRET_WITHIN = 8

# The attributes that Pacemaker passes on unread, and the description
FREE_TEXT = ("options", "run-command", "description")
# Options, a login or a URL can contain a password in any parameter
COMPOUND = re.compile(r"[=@%]|://|(^|\s)-\D")
# The names that suggest a password, so that no form clears their value
DOUBTFUL_NAME = re.compile(r"(?i)pass|pw|secret|token|cookie|community|cred|key|psk|salt|seed|pin\b|auth|code|otp|sig")
HARMLESS_WORD = re.compile(
    r"(?i)[+-]?(\d{1,19}(\.\d{1,6}){0,3}([kmgt]b?|ms|s|min|h|%)?|infinity)|/(etc|var|usr|opt|srv|dev|run|mnt)/[\w./-]*"
    r"|true|false|yes|no|on|off|started|stopped|(un)?promoted|master|slave|ignore|stop|block|freeze|restart|reboot"
)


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
    return parameter in hidden_parameters() or contains_given_secret(value)


def is_harmless(name, value):
    if name == "description" or name in os.environ.get("HARMLESS", "").split():
        return not COMPOUND.search(value)
    return not DOUBTFUL_NAME.search(name) and all(map(HARMLESS_WORD.fullmatch, value.split()))


class Withheld:
    """The values of a cluster or a backup that are not known to be harmless. Those of the design are secrets."""

    def __init__(self, *configurations):
        pairs = set()
        for element in (element for configuration in configurations for element in configuration.iter()):
            pairs.update(pair for pair in element.items() if pair[0] in FREE_TEXT)
            if element.tag in ("nvpair", "recipient"):
                pairs.add((element.get("name", "value"), element.get("value", "")))
        self.pairs = [pair for pair in pairs if not is_harmless(*pair)]

    def covers(self, label, value):
        return any(name in label and text == value or f"{name}={text}" in value for name, text in self.pairs)


def printable(value):
    return value if value.isprintable() else ascii(value)
