# Run the runner, which must be in the folder of this script and must be unchanged.
RUNNER_PATH=$(dirname -- "$(realpath -- "$0")")/$RUNNER
if [[ ! -f $RUNNER_PATH || ! -r $RUNNER_PATH ]]; then
    echo "Nothing has been changed: cannot read the runner $RUNNER_PATH. Copy it beside this script." >&2
    exit 1
elif [[ $(sha256sum <"$RUNNER_PATH") != "$RUNNER_SHA256  -" ]]; then
    echo "Nothing has been changed: the runner $RUNNER_PATH has a wrong checksum; expected $RUNNER_SHA256." >&2
    echo "Use the runner that Quorate's option --runner wrote together with this script." >&2
    exit 1
fi
# shellcheck source=/dev/null
source "$RUNNER_PATH"
