# Selects the Windows JDK, and a Linux JDK that can link it. Sourced by packaging/package.
# shellcheck shell=bash disable=SC2154

# The newest version that conda-forge has for both systems.
conda_jdk=24.0.2

# download_jdk PLATFORM FOLDER
download_jdk() {
    ! compgen -G "$2/conda-meta/openjdk-$conda_jdk-*.json" > /dev/null || return 0
    command -v micromamba > /dev/null || fail "no Windows JDK specified. Use --windows-jdk FOLDER, or install micromamba to download one."
    say "downloading JDK $conda_jdk for $1 from conda-forge ..."
    rm -rf "$2"
    micromamba create --quiet --yes --no-deps --override-channels --channel conda-forge --platform "$1" --prefix "$2" "openjdk=$conda_jdk"
}

major_version() {
    jdk_property "$1" JAVA_VERSION | sed 's/[^0-9].*//'
}

select_windows_jdk() {
    local major oldest
    if [[ -z $windows_jdk ]]; then
        download_jdk win-64 "$PWD/target/jdks/windows"
        download_jdk linux-64 "$PWD/target/jdks/linux"
        windows_jdk=$PWD/target/jdks/windows/Library/lib/jvm
        : "${jlink_jdk:=$PWD/target/jdks/linux/lib/jvm}"
    fi
    : "${jlink_jdk:=$jdk}"
    [[ -f $windows_jdk/bin/java.exe && $(jdk_property "$windows_jdk" OS_ARCH) =~ x86_64|amd64 ]] ||
        fail "$windows_jdk is not a JDK for Windows x64. Specify the folder that contains bin/java.exe."
    [[ -f $windows_jdk/jmods/jdk.jpackage.jmod ]] || fail "$windows_jdk has no jmods folder. Add the vendor's jmods download as that folder."
    major=$(major_version "$windows_jdk")
    oldest=$(sed -n 's|.*<maven.compiler.release>\([0-9]*\)<.*|\1|p' pom.xml)
    [[ $major -ge $oldest ]] || fail "$windows_jdk is JDK $major; expected at least $oldest."
    [[ -x $jlink_jdk/bin/jlink && $(major_version "$jlink_jdk") == "$major" ]] ||
        fail "$jlink_jdk cannot link Windows JDK $major. Use --jlink-jdk FOLDER with a Linux JDK $major."
}

warn_of_old_windows_jdk() {
    local major
    major=$(major_version "$windows_jdk")
    [[ $major -ge 25 ]] ||
        say "warning: the Windows packages contain Java $major, which gets no security updates. Use --windows-jdk FOLDER with a JDK 25."
}
