# Functions that build Quorate and its caches in a source tree. Sourced; the caller sets root to the tree, and jdk from find_jdk.
# shellcheck shell=bash disable=SC2154

say() { printf 'quorate: %s\n' "$1" >&2; }
fail() { say "$1"; exit 2; }

# shellcheck source=packaging/find-jdk.bash
. "${BASH_SOURCE[0]%/*}/find-jdk.bash"

# False only if the linker's cache is readable and lacks the window's libraries. macOS needs neither.
has_gtk() {
    local libraries
    libraries=$(PATH=$PATH:/sbin:/usr/sbin ldconfig -p 2> /dev/null) || return 0
    [[ $libraries =~ libgtk-3\.so\.0 && $libraries =~ libXtst\.so\.6 ]]
}

# is_stale FILE INPUT...: whether the file is missing, or older than anything in the inputs
is_stale() {
    [[ ! -f $1 || -n $(find "${@:2}" -newer "$1" -print -quit) ]]
}

needs_build() {
    [[ ! -d $root/target/lib ]] || is_stale "$root/target/quorate.jar" "$root/pom.xml" "$root/src/main" "$root/samples/three-roles-of-a-vm.yaml"
}

# prepare MODE: offers to install missing tools, sets jdk, and builds.
prepare() {
    local gtk=''
    [[ $1 != window ]] || has_gtk || gtk=gtk
    if needs_build || ! jdk=$(find_jdk 2> /dev/null); then
        # GTK may be outside the linker's cache, so only the build tools are required.
        "$root/packaging/setup" jdk maven $gtk || { locate_jdk javac && command -v mvn; } > /dev/null || exit 2
        jdk=$(find_jdk)
        build_if_stale
    else
        [[ -z $gtk ]] || "$root/packaging/setup" gtk || true
        remove_replaced_libraries    # Maven may have been run directly
    fi
}

# Maven keeps the former versions of libraries. Other jars stay, because custom rules are in the same folder.
remove_replaced_libraries() {
    [[ -f $root/target/lib.classpath ]] || return 0
    local current jar name
    current=$(< "$root/target/lib.classpath")
    for jar in "$root"/target/lib/*-[0-9]*.jar; do
        name=${jar##*/}
        if [[ $current != *"lib/$name"* && $current == *"lib/${name%%-[0-9]*}"-[0-9]* ]]; then
            rm -f -- "$jar"
        fi
    done
}

build_if_stale() {
    if needs_build; then build; fi
    remove_replaced_libraries
}

# Reads Maven's output, announces each step of the build, and prints Maven's errors for the caller to keep.
follow_build() {
    local line downloads=0
    say "build step 1 of 3: finding the libraries; the first time, this downloads them ..."
    while IFS= read -r line; do
        case $line in
            *'[INFO] Downloaded from '*) ((++downloads % 100)) || say "$downloads files downloaded ..." ;;
            *'[INFO] --- '*':compile '*) say "build step 2 of 3: compiling; this can take a few minutes ..." ;;
            *'[INFO] --- '*':copy-dependencies '*) say "build step 3 of 3: creating target/quorate.jar ..." ;;
            *'[INFO]'* | *'[WARNING]'*) ;;
            *) printf '%s\n' "$line" ;;
        esac
    done
}

build() {
    say "building Quorate, because there is no build of these sources."
    # Maven's own libraries cause warnings without these options.
    local quiet='-XX:+IgnoreUnrecognizedVMOptions --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED'
    local errors
    if ! errors=$(set -o pipefail; cd "$root" &&
        JAVA_HOME=$jdk MAVEN_OPTS="$quiet ${MAVEN_OPTS:-}" mvn -B -Dmaven.test.skip=true package < /dev/null 2>&1 | follow_build); then
        printf '%s\n' "$errors" >&2
        fail "the build failed; Maven's messages are above."
    fi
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
# The output goes to target/MODE.log. A failed run leaves no cache, also if Java reports success and writes an empty one.
train() (
    local cache=$3/$1.aot fresh=$3/$1.$$ run
    case $1 in
        command) run=(org.quorate.cli.Rehearsal "$root"/samples/{three-node-remotes-guests.yaml,scale-out-16-64-64.yaml,review-me}) ;;
        # JavaFX's headless platform crashes if a window is larger than its screen of 1000x1000
        # Java 25 cannot write a cache with more than about 24,000 method types. With the Table view, the window has more.
        window) run=(-Dglass.platform=Headless -Dprism.order=sw org.quorate.app.Screenshot "$fresh.png" 1000x700 light
            "$root/samples/three-node-remotes-guests.yaml" - run:panel-outline run:zoom-100 run:view-cluster) ;;
    esac
    # Java 25 crashes if a cache has classes of a sealed jar that has moved since. XZ is sealed, so the class path ends before it.
    local jars=${2%/xz-*}
    trap 'rm -f "$fresh" "$fresh".*' EXIT
    rm -f "$cache"
    "$jdk/bin/java" "@$root/packaging/$1.options" -XX:AOTCacheOutput="$fresh" -cp "${jars%:*}" "${run[@]}" \
        < /dev/null > "$root/target/$1.log" 2>&1 && [[ -s $fresh ]] && mv "$fresh" "$cache"
)

# train_if_stale MODE CLASSPATH. Quorate also runs without a cache, so a failure is only reported, and not repeated until a jar changes.
train_if_stale() {
    local tried=$root/target/$1.trained
    [[ -w $root/target ]] && is_stale "$tried" "$root"/target/{quorate.jar,lib} "$root/packaging/$1.options" || return 0
    say "creating the start-up cache of the $1; this takes about half a minute ..."
    train "$1" "$2" "$root/target" || say "the start-up cache could not be created, so Quorate starts more slowly. See $root/target/$1.log."
    touch "$tried"
}
