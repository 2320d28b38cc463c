## Disks, files and virtual machines

# need_path PATH USE: fails unless the path exists. Resources of the cluster provide the paths that start as in PROVIDED.
need_path() {
    local start
    if timeout 10 test -e "$1"; then passed "$1 exists ($2)" && return; fi
    for start in "${PROVIDED[@]}"; do
        if [[ $1/ == "$start"* ]]; then unchecked "$1 ($2): it exists only while a resource provides it" && return 1; fi
    done
    failed "$1 does not exist ($2)" '' 'Provide it on this machine, or correct the design.' && return 1
}

# need_mount STORAGE ADDRESS...: reads only the table of mounts, because a server that does not answer would block any access.
need_mount() {
    local target options address found='' use="the disks of VMs on $1"
    has findmnt || give_up "The NFS mount for $use: finding it needs findmnt" || return
    while read -r target options; do
        for address in "${@:2}"; do
            if [[ ,$options, != *",addr=$address,"* ]]; then continue; fi
            if [[ ,$options, == *,rw,* ]]; then passed "$target is mounted from $address ($use)" && return; fi
            found=$target
        done
    done < <(findmnt -rn -t nfs,nfs4 -o TARGET,OPTIONS)
    if [[ -n $found ]]; then
        failed "$found is mounted read-only ($use)" '' 'Export and mount it for writing.'
    elif findmnt -rn -t autofs -o TARGET | grep -qvE '^/(proc|boot|efi)(/|$)'; then
        unchecked "The NFS mount for $use: it is not mounted now, but an automount may provide it"
    else
        failed "Nothing is mounted from ${*:2} ($use)" '' 'Add the NFS export to /etc/fstab and mount it, or correct the design.'
    fi
}

# Looks at the sockets, because virsh could start libvirtd and with it a VM.
need_libvirt() {
    if [[ -S /run/libvirt/libvirt-sock || -S /run/libvirt/virtqemud-sock ]]; then
        passed 'libvirt listens on its socket'
    elif has virtqemud; then
        failed 'libvirt does not run' 'systemctl enable --now virt{qemu,network,storage}d.socket'
    elif has libvirtd; then
        failed 'libvirt does not run' 'systemctl enable --now libvirtd'
    else
        install_packages 'libvirt is not installed' "$@"
    fi
}

# need_vm DEFINITION RESOURCE
need_vm() {
    local name source
    need_path "$1" "libvirt definition of $2" || return
    has xmllint || give_up "The contents of $1: reading them needs xmllint" || return
    name=$(xmllint --xpath 'string(/domain/name)' "$1" 2>/dev/null)
    if [[ -z $name ]]; then
        failed "$1 is not a libvirt definition" '' 'Write the file with virsh dumpxml.'
    elif [[ -L /etc/libvirt/qemu/autostart/$name.xml ]]; then
        disruptive "The VM $name has autostart, but the cluster manages it" "virsh autostart --disable --domain $(quoted "$name")"
    else
        passed "The VM $name has no autostart"
    fi
    while read -r source; do need_path "$source" "disk of $2"; done < <(attributes "$1" '//disk/source/@file|//disk/source/@dev')
    while read -r source; do
        if ip link show dev "$source" &>/dev/null; then
            passed "The bridge $source of $2 exists"
        else
            failed "The bridge $source of $2 does not exist" '' 'Configure the bridge on this machine.'
        fi
    done < <(attributes "$1" '//interface/source/@bridge')
}

attributes() { xmllint --xpath "$2" "$1" 2>/dev/null | grep -o '"[^"]*"' | tr -d '"'; }
