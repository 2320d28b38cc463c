# Builds the contents that all packages share. Sourced by packaging/package.
# shellcheck shell=bash disable=SC2154

modules=java.base,java.compiler,java.desktop,java.logging,java.sql,java.xml,jdk.localedata,jdk.unsupported,jdk.zipfs

build_program() {
    root=$PWD build_if_stale
    cp target/quorate.jar "$work/"
    # The program reports the package's version. Without the logging option, jar warns of the replaced value.
    printf 'Implementation-Version: %s\n' "$version" > "$work/manifest"
    "$jdk/bin/jar" -J-Djava.util.logging.config.file=/dev/null --update --date "$(git log -1 --format=%cI)" \
        --file "$work/quorate.jar" --manifest "$work/manifest"
}

download_tool() {
    mvn -B -q dependency:copy "-Dartifact=$1" "-DoutputDirectory=$work/tools"
}

# Converts the manual, and the files that it links to, for a browser.
build_manual() {
    local doc=$work/doc part
    mkdir "$doc"
    cp -r --parents README.md CONTRIBUTING.md docs packaging/README.md samples/*.{yaml,csv} \
        src/test/resources/agreement/{README.md,found-state.txt} src/test/resources/slips/harmless.yaml \
        src/main/resources/{blueprints,rules,schema,fonts/LICENSE.txt,export/pcs/runner,org/quorate/importing/shell/commands.txt} \
        src/main/resources/{agents/{catalogue,packages,repositories,runtime-values},distribution-defaults,distributions,option-history}.txt "$doc/"
    rm "$doc"/docs/screenshots/{take,configuration.yaml}
    # its reader has Quorate already
    sed -i.old -e '/^\*\*Install\*\*/r packaging/installed.md' -e '/^\*\*Install\*\*/,/^## /{/^## /!d;}' "$doc/README.md"
    sed -i.old 's|\./quorate|quorate|g' "$doc"/README.md "$doc"/docs/*.md
    rm "$doc"/*.old "$doc"/docs/*.old
    cp docs/{extending,testing}.md "$doc/docs/"
    packaging/third-party
    cp target/third-party.txt "$doc/"
    for part in commonmark commonmark-ext-gfm-tables commonmark-ext-heading-anchor; do
        download_tool "org.commonmark:$part:0.27.1"
    done
    "$jdk/bin/java" -cp "$work/tools/*" packaging/WebPages.java "$doc"
}

# copy_contents FOLDER [PLATFORM]: the program, libraries, manual and samples. PLATFORM is a JavaFX classifier; the default is this system's.
copy_contents() {
    mkdir -p "$1/lib"
    cp -r "$work"/{quorate.jar,doc} samples src/main/resources/schema "$1/"
    # each sample names the schema for editors
    sed -i 's|src/main/resources/schema|schema|' "$1"/samples/*.yaml
    if [[ $# -eq 1 ]]; then
        cp target/lib/*.jar "$1/lib/"
    else
        mvn -B -q dependency:copy-dependencies -DincludeScope=runtime "-Dquorate.platform=$2" "-DoutputDirectory=$1/lib"
        compgen -G "$1/lib/javafx-graphics-*-$2.jar" > /dev/null || fail "Maven did not provide JavaFX for $2."
        local javafx
        javafx=$(sed -n 's|.*<javafx.other.version>\(.*\)<.*|\1|p' pom.xml)
        sed -i -E -e "s/^(javafx-[a-z]+)-[0-9.]*[0-9]/\1-$javafx/" -e "/^javafx-/s/-linux.*\.jar/-$2.jar/" \
            -e "s/(org\.openjfx:javafx-[a-z]+):.*/\1:$javafx/" "$1/doc/third-party.txt"
        check_javafx "$1" "$javafx"
    fi
}

# check_javafx FOLDER VERSION: the window is built with a newer JavaFX than Windows and macOS get, and must use nothing that theirs lacks.
check_javafx() {
    [[ ! -d $work/javafx-check ]] || return 0
    find src/main/java/org/quorate/app -name '*.java' > "$work/window-sources"
    "$jdk/bin/javac" -nowarn -proc:none -d "$work/javafx-check" -cp "$1/quorate.jar:$1/lib/*" "@$work/window-sources" ||
        fail "The window does not compile with JavaFX $2."
}

# link_runtime JDK FOLDER [JLINK-OPTION...]
link_runtime() {
    "$1/bin/jlink" --add-modules "$modules" --include-locales en --strip-debug --no-header-files --no-man-pages --output "$2" "${@:3}"
}

# jdk_property JDK NAME: a value from the release file
jdk_property() {
    sed -n "s/^$2=\"\(.*\)\".*/\1/p" "$1/release"
}

# java_options command|window
java_options() {
    grep '^[^#]' "packaging/$1.options"
}

set_commit_time() {
    find "$1" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
}

# tar_archive FOLDER ARCHIVE COMPRESSOR
tar_archive() {
    tar -C "${1%/*}" --sort=name --owner=0 --group=0 --numeric-owner -c "${1##*/}" | "$3" "-$compression" > "$2"
}
