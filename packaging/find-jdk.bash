# Finds an installed Java. Sourced; works with bash 3.2.
# shellcheck shell=bash

# locate_jdk PROGRAM: prints the folder of a Java 25 or newer that has this program. It reads release files, and starts no Java.
# QUORATE_JDKS replaces the system's folders of JDKs.
locate_jdk() {
    local candidate installed on_path='' version='(^|[[:space:]])JAVA_VERSION="([0-9]+)'
    ! on_path=$(command -v java) || on_path=$(readlink -f -- "$on_path")
    installed=(/usr/lib{,64}/jvm/* {"$HOME",}/Library/Java/JavaVirtualMachines/*/Contents/Home
        {/opt/homebrew,/usr/local}/opt/openjdk*/libexec/openjdk.jdk/Contents/Home)
    [[ -z ${QUORATE_JDKS:-} ]] || installed=("$QUORATE_JDKS"/*)
    for candidate in "${JAVA_HOME:-}" "${on_path%/bin/java}" "${installed[@]}" "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/*; do
        if [[ -x $candidate/bin/$1 && -r $candidate/release && $(< "$candidate/release") =~ $version && ${BASH_REMATCH[2]} -ge 25 ]]; then
            printf '%s' "$candidate"
            return
        fi
    done
    return 1
}

# Prints the folder of a JDK, else of a runtime, else exits with 2.
find_jdk() {
    locate_jdk javac || locate_jdk java || {
        echo "quorate: JDK 25 or newer was not found. Install one, such as Eclipse Temurin 25, or set JAVA_HOME." >&2
        exit 2
    }
}
