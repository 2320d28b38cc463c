# keep_setting XPATH: stops if an operator has set another value there than the design.
keep_setting() {
    local found
    found=$(CIB_file=before.xml cibadmin --query --xpath "$1" 2>/dev/null) || return 0
    echo "Nothing was changed: the design would overwrite this setting of an operator: $found" >&2
    echo "Use the change script of 'quorate diff CIB DESIGN --format pcs' instead." >&2
    exit 1
}
