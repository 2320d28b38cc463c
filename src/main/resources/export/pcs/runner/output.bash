## Output, and commands whose output is captured. The current directory is the private work folder of this run.

say() {
    printf '%s\n' "$*"
    printf '%s\n' "$*" >>"$RUN_DIR/log"
}

stop() {
    progress ''
    say "$*" >&2
    exit 1
}

progress() {
    if [[ -t 2 ]]; then printf '\r\033[K%.100s' "$*" >&2; fi
}

heading() {
    if [[ ! -t 2 && $MODE != --plan ]]; then printf '%s ...\n' "$1" >&2; fi
}

# Writes the output of a command to the file "output". With $(...), bash can lose a Ctrl-C while the command starts.
capture() {
    "$@" >output 2>&1 </dev/null
}

# Stops with the output of a command if that command fails.
must() {
    capture "$@" || stop "$(<output)"
}

# The same, and shows the output if the command succeeds.
show() {
    must "$@"
    if [[ -s output ]]; then say "$(<output)"; fi
}

# Runs one of the shared checks, which exit when they fail, and logs its message.
must_pass() {
    ("$@") 2>output || stop "$(<output)"
    if [[ -s output ]]; then say "$(<output)" >&2; fi
}

# Runs a pcs command that changes hosts or the cluster. Ctrl-C also ends tee, which hides the traceback of pcs.
live_pcs() {
    command pcs "$@" 2>&1 | tee -a "$RUN_DIR/log" >&2
}

# Runs a command of helper.py.
helper() {
    BUILD=$BUILD BACK=$BACK SECRETS=${SECRETS[*]-} HARMLESS=${HARMLESS[*]-} OWN_WRITERS=${OWN_WRITERS-} \
        PYTHONIOENCODING=utf-8 "${PYTHON:-python3}" helper.py "$@"
}
