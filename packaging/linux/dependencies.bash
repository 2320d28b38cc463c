# Derives the dependencies of the deb and the rpm from their ELF files. Sourced by packaging/package.
# shellcheck shell=bash disable=SC2154

# binaries command|desktop: lists the files that the command loads, or that only the window loads. Quorate has no sound or splash screen.
binaries() {
    if [[ $1 == command ]]; then
        find "$image/runtime" -type f \( -name '*.so' -o -name java -o -name jspawnhelper \) \
            ! -name libawt_xawt.so ! -name libjawt.so ! -name libjsound.so ! -name libsplashscreen.so
    else
        unzip -qn "$image"/lib/javafx-graphics-*-linux*.jar '*.so' -d "$work/javafx"
        find "$work/javafx" -type f
        find "$image/runtime" -name libawt_xawt.so
    fi
}

# needs command|desktop: prints "SONAME" and "SONAME VERSION" for each library that the package does not contain.
needs() {
    binaries "$1" | LC_ALL=C xargs -d '\n' objdump -p | awk -v own=" $(find "$image/runtime" -name '*.so' -printf '%f ')" '
        function external(name) { return !index(own, " " name " ") }
        $1 == "NEEDED" && external($2) { print $2 }
        $1 == "required" { library = $3; sub(/:$/, "", library) }
        /^ +0x/ && external(library) { print library, $4 }' | LC_ALL=C sort -u
}

# Writes the lists "required" and "recommended". A library that the command loads is required in the versions that any binary needs.
find_dependencies() {
    needs command > "$work/command.needs"
    needs desktop > "$work/desktop.needs"
    awk 'NR == FNR { required[$1] } $1 in required' "$work"/{command,desktop}.needs | LC_ALL=C sort -u > "$work/required"
    LC_ALL=C comm -13 "$work/required" "$work/desktop.needs" > "$work/recommended"
}

# deb_dependencies required|recommended. dpkg-shlibdeps would demand the glibc of the build system, even for older binaries.
deb_dependencies() {
    local glibc soname
    glibc=$(sed -n 's/.* GLIBC_\([0-9]\)/\1/p' "$work/required" | sort -V | tail -n 1)
    while read -r soname _; do
        awk -v soname="$soname" '$1 == soname { print $2; found = 1 } END { exit !found }' packaging/linux/libraries.txt ||
            fail "the binaries need $soname. Add its Debian package to packaging/linux/libraries.txt, or build with another JDK."
    done < "$work/$1" | LC_ALL=C sort -u | sed "s/^libc6$/& (>= $glibc)/" | paste -sd , | sed 's/,/, /g'
}

# rpm_dependencies required|recommended. Red Hat and SUSE name their packages differently, but provide the same sonames.
rpm_dependencies() {
    awk '{ print $1 "(" $2 ")(64bit)" }' "$work/$1" | paste -sd ' '
}
