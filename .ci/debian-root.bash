# Uses the installed Quorate in the Debian root file system $root. Sourced by .ci/packages.
# shellcheck shell=bash disable=SC2154,SC2016  # the shell inside expands the variables

# Processes that the command starts end with it.
inside() {
    unshare --mount --pid --fork --kill-child sh -c 'mount -t proc proc "$0/proc" && mount -t tmpfs tmpfs "$0/tmp" &&
        exec chroot "$0" /usr/bin/env -i PATH=/usr/bin:/usr/sbin:/bin:/sbin HOME=/root DEBIAN_FRONTEND=noninteractive "$@"' "$root" "$@"
}

apt_inside() {
    inside apt-get -y -qq --no-install-recommends -o Dpkg::Use-Pty=0 "$@" > /dev/null
}

files() {
    find "$root" -xdev \( -path "$root/var" -o -path "$root/tmp" -o -path "$root/root" \) -prune -o -print | LC_ALL=C sort
}

# use_command PATH
use_command() {
    inside "$1" --version | grep -F "$version"
    inside sh -ec 'cd /tmp
        if command -v java; then exit 1; fi
        "$0" new --template two-node-qdevice -o shop.yaml
        # Java stops if it cannot use the cache
        JDK_JAVA_OPTIONS=-XX:AOTMode=on "$0" check shop.yaml
        # /root is not on a mounted file system
        "$0" export shop.yaml --format pcs -o /root/shop.sh
        test -x /root/shop.sh
        bash -n /root/shop.sh
        "$0" export shop.yaml --format png -o shop.png
        head -c 4 shop.png | grep -q PNG
        "$0" export shop.yaml --format report -o shop.pdf
        head -c 4 shop.pdf | grep -q PDF
        "$0" learn 04 -o lesson.yaml
        test -s lesson.yaml' "$1"
}

use_package() {
    use_command quorate
    inside bash -ec '. /usr/share/bash-completion/completions/quorate
        complete -p quorate
        test -s "$(quorate --help | tr -d "\n" | grep -o "/usr/[^ ]*html")"
        grep -q snakeyaml /usr/share/doc/quorate/manual/third-party.txt
        man -l /usr/share/man/man1/quorate-check.1.gz | grep -q "configuration errors"'
}

# Opens a design as the desktop does, by its type.
open_window() {
    inside sh -ec 'cp /usr/lib/quorate/samples/two-node-qdevice.yaml /tmp/shop.yaml
        gio info -a standard::content-type /tmp/shop.yaml | grep application/x-quorate
        echo "hosts: all" > /tmp/other.yaml
        gio info -a standard::content-type /tmp/other.yaml | grep "content-type: .*yaml"
        xvfb-run -a -s "-screen 0 1600x1000x24 -noreset" sh -ec "gio open /tmp/shop.yaml &
            timeout 120 xdotool search --sync --name ^shop.yaml"'
}

# Debian's rpm database is empty. This lists what rpm would record for Debian's libraries.
provided_libraries() {
    find "$root"/{,usr/}lib/*-linux-gnu/ -maxdepth 1 -type f -name '*.so*' | /usr/lib/rpm/elfdeps --provides | sort -u
}

# libraries_resolve RPM requires|recommends
libraries_resolve() {
    local needed
    needed=$(rpm --query --package "--$2" "$1" | grep -F '(64bit)' | sort -u)
    diff /dev/null <(comm -23 - <(provided_libraries) <<< "$needed")
}
