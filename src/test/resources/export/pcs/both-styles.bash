# Needs the Python files of the runner in the current directory.
# Builds guarded.xml and new.xml by the two styles of a script. Then the guarded one plans against the second, and against exported.xml.
set -euo pipefail
export PCS_RESULTS=$PWD    # see preloaded.py

bash guarded.bash --offline guarded.xml

eval "$(grep '^NODES=' guarded.bash)"
cibadmin --empty >formed.xml
python3 helper.py start formed.xml formed.xml "${NODES[@]}"

# Of the setup, only what changes the configuration is run, and on a file.
if grep -q '^setup()' plain.bash; then (
    sbd() { :; }
    export SKIP_REMOTE_CHECK=yes
    pcs() {
        case $* in
            *'cluster node add-remote '* | 'resource '*) command pcs -f formed.xml "$@" ;;
            'property set '*) CIB_file=formed.xml crm_attribute --name "${3%%=*}" --update "${3#*=}" ;;    # pcs would ask for SBD
        esac
    }
    . ./plain.bash setup
) fi

bash plain.bash build formed.xml

for present in new.xml exported.xml; do
    cp guarded.xml planned.xml
    python3 helper.py finish "$present" planned.xml 0
    python3 helper.py plan "$present" planned.xml
done
