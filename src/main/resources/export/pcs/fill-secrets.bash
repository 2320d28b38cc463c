# fill_secrets FILE NAME=VARIABLE...: replaces the placeholders in a CIB file. Other users could read a password among the arguments of pcs.
fill_secrets() {
    local LC_ALL=C xml secret variable value
    xml=$(<"$1")
    for secret in "${@:2}"; do
        variable=${secret#*=}
        [[ $xml == *"QUORATE-SECRET(${secret%=*})"* ]] || continue
        [[ -n ${!variable-} && ${!variable} != *'QUORATE-SECRET('* ]] || {
            echo "Set the secret, and try again:  read -rs $variable; export $variable" >&2
            return 1
        }
        value=$(sed 's/&/\&amp;/g; s/</\&lt;/g; s/"/\&quot;/g' <<<"${!variable}")
        xml=${xml//"QUORATE-SECRET(${secret%=*})"/"$value"}
    done
    printf '%s\n' "$xml" >"$1"
}
