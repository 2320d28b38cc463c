# Reads the table .ci/proofs. Sourced, in the root of the tree.
# shellcheck shell=bash
# shellcheck disable=SC2034  # .ci/full reads these variables

groups=()
parts=()
# By the name of a group or part. guarded holds Git pathspecs; it and runs are separated by spaces.
declare -A about=() group_of=() runs=() tag=() at_release=() guarded=()

read_table() {
    local key rest name group words
    while read -r key rest; do
        read -ra words <<< "$rest"
        case $key in
            '' | '#'*) ;;
            group | part)
                name=${rest%%:*}
                [[ -z ${about[$name]-} ]] || wrong_table "the name $name is used twice"
                about[$name]=${rest#*: }
                if [[ $key == group ]]; then
                    group=$name
                    groups+=("$name")
                else
                    parts+=("$name")
                    group_of[$name]=$group
                    guarded[$name]=${guarded[$group]-}
                fi
                ;;
            runs) tag[$name]=full; add_tests "$name" "${words[@]}" ;;
            repeats) add_tests "$name" "${words[@]}" ;;
            release)
                [[ $rest =~ ^(1/[1-9][0-9]*|nothing)$ ]] || wrong_table "the release size of $name is $rest; expected 1/N or nothing"
                at_release[$name]=$rest
                ;;
            code) guard "$name" "${words[@]/#/src/main/java/org/quorate/}" ;;
            data) guard "$name" "${words[@]/#/src/main/resources/}" ;;
            tests) guard "$name" "${words[@]/#/src/test/java/org/quorate/}" ;;
            files) guard "$name" "${words[@]}" ;;
            *) wrong_table "the key $key is unknown" ;;
        esac
    done < .ci/proofs
}

wrong_table() {
    echo ".ci/proofs: $1." >&2
    exit 2
}

# add_tests PART SCRIPT-OR-CLASS...
add_tests() {
    local test
    for test in "${@:2}"; do
        runs[$1]+=${runs[$1]:+ }$test
        case $test in
            .ci/*) guard "$1" "$test" ;;
            *) guard "$1" "src/test/java/**/${test%#*}.java" ;;
        esac
    done
}

# guard NAME PATH...
guard() {
    local path
    for path in "${@:2}"; do
        guarded[$1]+=" :(glob)$path"
    done
}

read_table
