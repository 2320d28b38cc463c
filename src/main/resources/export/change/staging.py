"""The commands with which a change script applies a change in stages."""
import sys

import prediction
import waiting

COMMANDS = {
    "predict": prediction.show_effects,
    "write": waiting.write_stages,
    "wait": waiting.require_attributes,
    "clean": waiting.remove_files,
}

sys.exit(COMMANDS[sys.argv[1]](*sys.argv[2:]))
