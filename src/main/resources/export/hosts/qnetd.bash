## The qnetd host

# need_qnetd PORT
need_qnetd() {
    if [[ -e /etc/corosync/qnetd/nssdb/qnetd-cacert.crt ]]; then
        passed 'qnetd has its certificate'
    else
        disruptive 'qnetd has no certificate' '[ -e /etc/corosync/qnetd/nssdb/qnetd-cacert.crt ] || corosync-qnetd-certutil -i'
    fi
    need_service corosync-qnetd disruptive
    if [[ $ACTIVE == active && -z $(ss -Hltn "sport = :$1") ]]; then
        failed "qnetd does not listen on port $1" '' "Add -p $1 to COROSYNC_QNETD_OPTIONS in $(settings_file corosync-qnetd)."
    fi
}
