# Writes and reads the last result of each part of .ci/full. Sourced, in the root of the tree.
# shellcheck shell=bash

# shellcheck source=.ci/proofs.bash
. .ci/proofs.bash

results=.ci/full-results

tested_commit() {
    local commit
    commit=$(git rev-parse --short=8 HEAD 2> /dev/null) || { echo unknown; return; }
    [[ -z $(git status --porcelain -- . ":!$results") ]] || commit+=+uncommitted
    echo "$commit"
}

# record RUN COMMAND...: runs the command, replaces the run's line, and returns the command's exit code.
# RUN is PART or PART/reduced. A run at full size also deletes the line of the reduced size.
record() {
    local run=$1 start=$SECONDS commit code=0 result=passed line sorted
    commit=$(tested_commit)
    "${@:2}" || { code=$?; result=failed; }
    line=$(printf '%-16s %s %s %d' "$run" "$result" "$commit" $(((SECONDS - start + 59) / 60)))
    # shellcheck disable=SC2094  # descriptor 4 only holds the lock
    {
        flock 4    # another part may end at the same time
        sorted=$({ awk -v run="$run" '$1 != run && $1 != run "/reduced"' "$results"; echo "$line"; } | LC_ALL=C sort)
        echo "$sorted" > "$results"
    } 4>> "$results"
    return "$code"
}

is_ancestor() {
    git merge-base --is-ancestor "$1" "$2" 2> /dev/null
}

# Prints the newest recorded release in the history of HEAD, or nothing.
previous_release() {
    local folder release newest=''
    for folder in src/test/resources/releases/*; do
        release=${folder##*/}
        if is_ancestor "$release" HEAD && { [[ -z $newest ]] || is_ancestor "$newest" "$release"; }; then
            newest=$release
        fi
    done
    echo "$newest"
}

# Prints the result, commit and minutes of a run, or nothing.
result_of() {
    awk -v run="$1" '$1 == run { print $2, $3, $4 }' "$results"
}

# changed_files PART COMMIT: prints the guarded files that differ between the commit and the working tree.
changed_files() {
    local paths
    read -ra paths <<< "${guarded[$1]}"
    git diff --name-only --no-renames "$2" -- "${paths[@]}" && git ls-files --others --exclude-standard -- "${paths[@]}"
}

# why_due PART: prints why the part must run at full size, or nothing. A reduced run that passed changes nothing here.
why_due() {
    local result commit changed count
    read -r result commit _ <<< "$(result_of "$1/reduced")"
    if [[ $result == failed ]]; then
        echo "failed at $commit, at reduced size"
        return
    fi
    read -r result commit _ <<< "$(result_of "$1")"
    if [[ -z $result ]]; then
        echo "no result"
    elif [[ $result != passed ]]; then
        echo "failed at $commit"
    elif [[ $commit == *+uncommitted ]]; then
        echo "passed at ${commit%+*} with uncommitted changes"
    elif ! git cat-file -e "$commit^{commit}" 2> /dev/null; then
        echo "passed at $commit, which is not in this repository"
    elif ! changed=$(changed_files "$1" "$commit"); then
        echo "passed at $commit, which Git cannot compare with this tree"
    elif [[ -n $changed ]]; then
        count=$(wc -l <<< "$changed")
        changed=${changed%%$'\n'*}
        ((count == 1)) || changed+=" and $((count - 1)) more"
        echo "changed since $commit: ${changed#src/*/java/org/quorate/}"
    fi
}

# plan PART...: prints "PART DIVISOR" for each of these parts that runs before a release. The divisor of the full size is 1.
plan() {
    local part size
    for part; do
        size=${at_release[$part]-1/1}
        [[ $size == 1/1 || -z $(why_due "$part") ]] || size=1/1
        [[ $size == nothing ]] || echo "$part ${size#1/}"
    done
}

# minutes_of PART DIVISOR: prints the minutes of the last such run, or nothing. A first reduced run is estimated from the full size.
minutes_of() {
    local minutes=''
    (($2 == 1)) || read -r _ _ minutes <<< "$(result_of "$1/reduced")"
    if [[ -z $minutes ]]; then
        read -r _ _ minutes <<< "$(result_of "$1")"
        minutes=${minutes:+$(((minutes + $2 - 1) / $2))}
    fi
    echo "$minutes"
}

# Reads a plan, and prints how long it takes.
duration() {
    local part divisor minutes sum=0 unknown=''
    while read -r part divisor; do
        minutes=$(minutes_of "$part" "$divisor")
        [[ -n $minutes ]] || unknown=", plus the parts that have no result"
        sum=$((sum + ${minutes:-0}))
    done
    echo "about $sum min$unknown"
}

list_due() {
    local part reason minutes due=() lines=()
    for part in "${parts[@]}"; do
        reason=$(why_due "$part")
        [[ -n $reason ]] || continue
        minutes=$(minutes_of "$part" 1)
        due+=("$part")
        lines+=("$(printf '  %-15s %3s min  %s' "$part" "${minutes:-?}" "$reason")")
    done
    if [[ ${#due[@]} -gt 0 ]]; then
        printf '%s\n' "Parts of .ci/full that are due (${#due[@]} of ${#parts[@]}; $(printf '%s 1\n' "${due[@]}" | duration)):" "${lines[@]}"
    else
        echo "No part of .ci/full is due."
    fi
}

# list_affected COMMIT: lists the parts whose guarded paths differ between the commit and the working tree, whatever their results.
list_affected() {
    local part minutes lines=()
    if ! git rev-parse --quiet --verify --end-of-options "$1^{commit}" > /dev/null; then
        echo ".ci/full: $1 is not a commit of this repository." >&2
        return 2
    fi
    for part in "${parts[@]}"; do
        [[ -n $(changed_files "$part" "$1") ]] || continue
        minutes=$(minutes_of "$part" 1)
        lines+=("$(printf '  %-15s %3s min' "$part" "${minutes:-?}")")
    done
    printf '%s\n' "The changes since $1 affect ${#lines[@]} of ${#parts[@]} parts." "${lines[@]}"
}

# Names the parts that run before each release, and have not run at any size since the previous one.
list_not_run() {
    local release part full reduced old=()
    release=$(previous_release)
    if [[ -z $release ]]; then
        echo "The Git history has no recorded release, so the age of the results is unknown."
        return
    fi
    for part in "${parts[@]}"; do
        [[ ${at_release[$part]-} != nothing ]] || continue
        read -r _ full _ <<< "$(result_of "$part")"
        read -r _ reduced _ <<< "$(result_of "$part/reduced")"
        is_ancestor "$release" "${full%+*}" || is_ancestor "$release" "${reduced%+*}" || old+=("$part")
    done
    [[ ${#old[@]} -eq 0 ]] || echo "Not run since the release $release: ${old[*]}" | fold -s -w 100
}
