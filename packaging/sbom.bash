# Writes one CycloneDX bill of materials for the packages. Sourced by packaging/package.
# shellcheck shell=bash disable=SC2154

sbom() {
    mkdir "$work/sbom"
    : > "$work/runtimes.json"
    if wants folder tar deb rpm tree jpackage; then
        list_libraries linux
        list_runtime "$jdk"
    fi
    if wants windows; then
        list_libraries win -Dquorate.platform=win
        list_runtime "$windows_jdk"
    fi
    if wants macos; then
        list_libraries mac -Dquorate.platform=mac
        list_libraries mac-aarch64 -Dquorate.platform=mac-aarch64
    fi
    jq --slurp --slurpfile runtimes "$work/runtimes.json" --from-file packaging/sbom.jq "$work"/sbom/*.json > "$out/quorate-$version.cdx.json"
}

# list_libraries NAME [MAVEN-OPTION]
list_libraries() {
    mvn -B -q cyclonedx:makeBom "-DoutputDirectory=$work/sbom" "-DoutputName=$1" "${@:2}"
}

# list_runtime JDK: converts its release file to JSON
list_runtime() {
    jq --null-input --raw-input '[inputs | capture("(?<key>\\w+)=\"(?<value>.*)\"")] | from_entries' "$1/release" >> "$work/runtimes.json"
}
