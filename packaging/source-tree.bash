# Functions that build Quorate and its caches in a source tree. Sourced; the caller sets root to the tree, and jdk from find_jdk.
# shellcheck shell=bash disable=SC2154

say() { printf 'quorate: %s\n' "$1" >&2; }
fail() { say "$1"; exit 2; }

# Prints the folder of a JDK 25 or newer. The release file has the version, so no JDK is started.
find_jdk() {
    local candidate on_path='' version='(^|[[:space:]])JAVA_VERSION="([0-9]+)'
    ! hash java 2> /dev/null || on_path=$(readlink -f -- "${BASH_CMDS[java]}")
    for candidate in "${JAVA_HOME:-}" "${on_path%/bin/java}" /usr/lib/jvm/* "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/* \
            /Library/Java/JavaVirtualMachines/*/Contents/Home; do
        if [[ -x $candidate/bin/java && -r $candidate/release && $(< "$candidate/release") =~ $version && ${BASH_REMATCH[2]} -ge 25 ]]; then
            printf '%s' "$candidate"
            return
        fi
    done
    fail "a JDK 25 or newer is missing: install one (for instance Eclipse Temurin 25) or point JAVA_HOME to it."
}

# is_stale FILE INPUT...: whether the file is missing, or older than anything in the inputs
is_stale() {
    [[ ! -f $1 || -n $(find "${@:2}" -newer "$1" -print -quit) ]]
}

build_if_stale() {
    [[ ! -d $root/target/lib ]] || is_stale "$root/target/quorate.jar" "$root/pom.xml" "$root/src/main" || return 0
    command -v mvn > /dev/null || fail "Maven is missing, and the program has to be built first: install it (Debian: apt install maven)."
    say "building (the sources are newer than the build; the first time this needs a network) ..."
    # Maven runs on the Java that it finds itself, if there is any
    command -v java > /dev/null || export JAVA_HOME=$jdk
    (cd "$root" && mvn -B -q -Dmaven.test.skip=true package) >&2 || fail "the build failed; Maven's messages are above."
    touch "$root/target/quorate.jar"
    # JavaFX would prefer native libraries beside its jar, which earlier builds put there
    find "$root/target/lib" -type f \( -name '*.so' -o -name '*.dylib' -o -name without-rules \) -delete
}

# classpath_in FOLDER: the jars in the launcher's order, for which a cache is valid
classpath_in() (
    LC_ALL=C
    printf '%s' "$1/quorate.jar"
    printf ':%s' "$1"/lib/*.jar
)

# train MODE CLASSPATH FOLDER: runs the command or the window once, and keeps the loaded classes in FOLDER/MODE.aot.
# The output goes to target/MODE.log. A failed run leaves no cache.
train() (
    local cache=$3/$1.aot fresh=$3/$1.$$ run
    case $1 in
        command) run=(org.quorate.cli.Rehearsal "$root"/samples/{three-node-remotes-guests.yaml,scale-out-16-64-64.yaml,review-me}) ;;
        # JavaFX's headless platform crashes if a window is larger than its screen of 1000x1000
        window) run=(-Dglass.platform=Headless -Dprism.order=sw org.quorate.app.Screenshot "$fresh.png" 1000x700 light
            "$root/samples/three-node-remotes-guests.yaml" - run:view-cluster run:view-table) ;;
    esac
    # Java 25 crashes if a cache has classes of a sealed jar that has moved since. XZ is sealed, so the class path ends before it.
    local jars=${2%/xz-*}
    trap 'rm -f "$fresh" "$fresh".*' EXIT
    rm -f "$cache"
    "$jdk/bin/java" "@$root/packaging/$1.options" -XX:AOTCacheOutput="$fresh" -cp "${jars%:*}" "${run[@]}" \
        < /dev/null > "$root/target/$1.log" 2>&1 && mv "$fresh" "$cache"
)

# train_if_stale MODE CLASSPATH. Quorate also runs without a cache, so a failure is only reported, and not repeated until a jar changes.
train_if_stale() {
    local tried=$root/target/$1.trained
    [[ -w $root/target ]] && is_stale "$tried" "$root"/target/{quorate.jar,lib} "$root/packaging/$1.options" || return 0
    say "creating the start-up cache of the $1 ..."
    train "$1" "$2" "$root/target" || say "the start-up cache could not be created, so Quorate starts more slowly. See $root/target/$1.log."
    touch "$tried"
}
