# stages COMMAND...: predicts, writes or awaits the stages that keep rules from reading a missing node attribute.
stages() (
    modules=$(mktemp -d)
    trap 'rm -r "$modules"' EXIT
    (cd "$modules" && write_python_modules)
    OWN_WRITERS=${OWN_WRITERS-} run_python "$modules/staging.py" "$@"
)

# push_stage FILE: pushes the differences from the previous stage, which is in the file $base.
push_stage() {
    crm_diff --no-version -o "$base" -n "$1" >/dev/null || pcs cluster cib-push "$1" diff-against="$base"
    base=$1
}

# await_attributes FILE: exits unless FILE can be pushed safely.
await_attributes() {
    crm_resource --wait --timeout="${SETTLE_TIMEOUT:-600}s" || exit 1
    stages wait "$1" || exit 1
}
