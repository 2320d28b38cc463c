# Selects the Windows JDK, and a Linux JDK that can link it. Sourced by packaging/package.
# shellcheck shell=bash disable=SC2154

long_term_jdk=25

# download_jdk VERSION PLATFORM FOLDER
download_jdk() {
    ! compgen -G "$3/conda-meta/openjdk-$1[.-]*.json" > /dev/null || return 0
    command -v micromamba > /dev/null || fail "no Windows JDK specified. Use --windows-jdk FOLDER, or install micromamba to download one."
    say "downloading JDK $1 for $2 from conda-forge ..."
    rm -rf "$3"
    micromamba create --quiet --yes --no-deps --override-channels --channel conda-forge --platform "$2" --prefix "$3" "openjdk=$1"
}

download_jdks() {
    local wanted=$long_term_jdk
    { download_jdk "$wanted" win-64 "$PWD/target/jdks/windows" && download_jdk "$wanted" linux-64 "$PWD/target/jdks/linux"; } ||
        fail "JDK $wanted could not be downloaded from conda-forge. Use --windows-jdk FOLDER with a Windows JDK $wanted."
    windows_jdk=$PWD/target/jdks/windows/Library/lib/jvm
    : "${jlink_jdk:=$PWD/target/jdks/linux/lib/jvm}"
}

major_version() {
    jdk_property "$1" JAVA_VERSION | sed 's/[^0-9].*//'
}

# Prints nothing for a long-term release, which is every fourth one. The others get updates for only six months.
java_warning() {
    local major
    major=$(major_version "$windows_jdk")
    (( major >= long_term_jdk && (major - long_term_jdk) % 4 == 0 )) ||
        echo "Java $major is not a long-term release, so its security updates end six months after it was published."
}

select_windows_jdk() {
    local major oldest
    [[ -n $windows_jdk ]] || download_jdks
    : "${jlink_jdk:=$jdk}"
    [[ -f $windows_jdk/bin/java.exe && $(jdk_property "$windows_jdk" OS_ARCH) =~ x86_64|amd64 ]] ||
        fail "$windows_jdk is not a JDK for Windows x64. Specify the folder that contains bin/java.exe."
    [[ -f $windows_jdk/jmods/jdk.jpackage.jmod ]] || fail "$windows_jdk has no jmods folder. Add the vendor's jmods download as that folder."
    major=$(major_version "$windows_jdk")
    oldest=$(sed -n 's|.*<maven.compiler.release>\([0-9]*\)<.*|\1|p' pom.xml)
    [[ $major -ge $oldest ]] || fail "$windows_jdk is JDK $major; expected at least $oldest."
    [[ -z $(java_warning) || -n $unmaintained_java ]] ||
        fail "$(java_warning) Use a Windows JDK $long_term_jdk, or add --unmaintained-java to build anyway."
    [[ -x $jlink_jdk/bin/jlink && $(major_version "$jlink_jdk") == "$major" ]] ||
        fail "$jlink_jdk cannot link Windows JDK $major. Use --jlink-jdk FOLDER with a Linux JDK $major."
}

warn_of_unmaintained_java() {
    [[ -z $(java_warning) ]] || say "warning: do not publish the Windows packages. $(java_warning)"
}
