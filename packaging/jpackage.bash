# Builds a jpackage image for the current system. Sourced by packaging/package.
# shellcheck shell=bash disable=SC2154

jpackage_image() {
    local input=$work/jpackage option
    mkdir "$input"
    cp -r "$work"/{quorate.jar,doc} target/lib/*.jar "$input/"
    link_runtime "$jdk" "$work/runtime"
    # shellcheck disable=SC2016  # jpackage's own variable
    local arguments=(--java-options '-Dquorate.manual=$APPDIR/doc/index.html')
    while read -r option; do arguments+=(--java-options "$option"); done < <(java_options window)
    # Windows gives a program either a console or none; macOS refuses a version that begins with 0
    printf 'win-console=true\n' > "$work/command.properties"
    [[ $version == 0.* ]] || arguments+=(--app-version "${version%%~*}")
    "$jdk/bin/jpackage" --type app-image --name Quorate --dest "$out/app" --runtime-image "$work/runtime" --input "$input" \
        --main-jar quorate.jar --main-class org.quorate.Quorate --add-launcher "quorate-cli=$work/command.properties" "${arguments[@]}"
}
