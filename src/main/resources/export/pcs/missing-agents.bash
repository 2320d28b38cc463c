# allow_missing_agents: repeats a command with --force if this computer lacks systemd or the agent.
# A missing OCF agent gets a stand-in until restore_agents, because pcs cannot clone it even with --force.
allow_missing_agents() {
    MISSING_AGENTS=()
    # shellcheck disable=SC2317  # build calls it
    pcs() {
        local answer status=0 words=("$@") name=5
        answer=$(command pcs "$@" 2>&1) || status=$?
        if ((status)) && [[ $answer == *'is not installed or does not provide valid metadata'* ]]; then
            if [[ ${6-} == -- ]]; then name=6; fi
            if [[ $4 == create ]]; then echo "Not installed here, so pcs cannot check it: ${words[name + 1]}" >&2; fi
            if [[ $4 == create && ${words[name + 1]} == ocf:* ]]; then
                MISSING_AGENTS+=("${words[name]}:${words[name + 1]}")
                words[name + 1]=ocf:pacemaker:Stateful
            fi
            status=0
            answer=$(command pcs --force "${words[@]}" 2>&1) && return || status=$?
        fi
        [[ -z $answer ]] || printf '%s\n' "$answer" >&2
        return "$status"
    }
}

restore_agents() {
    local entry id provider type
    for entry in "${MISSING_AGENTS[@]}"; do
        IFS=: read -r id _ provider type < <(sed 's/&/\&amp;/g; s/</\&lt;/g; s/"/\&quot;/g' <<<"$entry")
        CIB_file=new.xml cibadmin --modify -o resources \
            --xml-text "<primitive id=\"$id\" provider=\"$provider\" type=\"$type\"/>"
    done
}
