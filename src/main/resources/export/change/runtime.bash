run_runtime_program() { runtime_program | run_python - <(runtime_table) "$@"; }

# A constraint would block the replacement of its resource in the work copy. keep_runtime_values adds it again.
set_aside_runtime_constraints() { run_runtime_program new.xml; }

# keep_runtime_values PRESENT NEW: gives the file NEW the values and constraints that agents have written in PRESENT.
keep_runtime_values() { run_runtime_program "$2" "$1"; }
