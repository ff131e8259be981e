# The machines for the runbooks: m1 to m5 have the addresses 10.0.0.1 to 10.0.0.5, and each has its own /var/lib/etcd and
# /etc/default/etcd. Each bash in the new namespaces of the network, the mounts and the processes reads this file. The
# working directory is shared. If it has tls/, the members use TLS and authentication.

export SITE=$PWD UNIT=${BASH_SOURCE%/*}/etcd.service SCHEME=http
if [[ -d tls ]]; then
    SCHEME=https
    export ETCDTOOL_CACERT=$SITE/tls/ca.pem ETCDTOOL_CERT=$SITE/tls/member.pem ETCDTOOL_KEY=$SITE/tls/member-key.pem
    [[ ! -e auth ]] || export ETCDTOOL_USER=root:secret
fi
name_endpoints() { export ETCDTOOL_ENDPOINTS=$(for machine in m?; do echo "$SCHEME://10.0.0.${machine#m}:2379"; done | paste -sd, | sed 's|http://||g'); }
name_endpoints

on() { # MACHINE COMMAND
    MACHINE=$SITE/$1 unshare --mount bash -c \
        'mount --bind "$MACHINE/data" /var/lib/etcd && mount --bind "$MACHINE/default" /etc/default && eval "$0"' "$2"
}

# Stands in for systemd with Debian's unit. SERVICE_USER is the ID of its user, which only root can become.
systemctl() { # start|stop|restart [--no-block] etcd
    if [[ $1 != start ]] && ! flock --nonblock "$MACHINE/pid" true; then
        kill "$(<"$MACHINE/pid")" && flock "$MACHINE/pid" true
    fi
    [[ $1 != stop ]] || return 0
    (
        exec 9>>"$MACHINE/pid" && flock --nonblock 9 || exit 0
        set -a && . <(sed -n "s/%H/${MACHINE##*/}/; s/^Environment=//p" "$UNIT") && . /etc/default/etcd && cd / || exit
        # The terminal can end before setsid has run.
        trap '' HUP
        : >"$MACHINE/log"
        setsid ${SERVICE_USER:+setpriv --reuid $SERVICE_USER --regid $SERVICE_USER --clear-groups} \
            /var/lib/bin/etcd $DAEMON_ARGS >>"$MACHINE/log" 2>&1 </dev/null &
        echo $! >"$MACHINE/pid"
    ) || return
    # Type=notify
    [[ $2 == --no-block ]] || until grep -q 'ready to serve client requests' "$MACHINE/log"; do
        ! flock --nonblock "$MACHINE/pid" true && sleep 0.1 || { tail -3 "$MACHINE/log"; return 1; }
    done
}

start_cluster() { # SETTING...: more lines for /etc/default/etcd; SIZE is the number of members
    ip link set lo up
    mount -t tmpfs none /var/lib && mkdir /var/lib/{etcd,bin} && mount --bind "$ETCD" /var/lib/bin
    # As a program, so that etcdtool can start it.
    mkdir bin && { echo '#!/bin/bash'; declare -f systemctl; echo 'systemctl "$@"'; } >bin/systemctl && chmod +x bin/systemctl
    local members=$(seq "${SIZE-3}" | sed "s|.*|m&=$SCHEME://10.0.0.&:2380|" | paste -sd,) tls=()
    if [[ -d tls ]]; then
        cp -r tls /var/lib && chmod -R a+rX /var/lib/tls
        tls=(ETCD_{,PEER_}{CERT_FILE=/var/lib/tls/member.pem,KEY_FILE=/var/lib/tls/member-key.pem,TRUSTED_CA_FILE=/var/lib/tls/ca.pem})
    fi
    for n in $(seq "${SIZE-3}"); do
        ip address add 10.0.0.$n dev lo
        mkdir -p m$n/{data,default} && chmod 700 m$n/data && chown "${SERVICE_USER:-0}" m$n/data
        # The machines share one network, so each has another loopback address for its local clients.
        printf '%s\n' '## etcd(1) daemon options' ETCD_UNSAFE_NO_FSYNC=true ETCD_BCRYPT_COST=4 "${tls[@]}" \
            ETCD_LISTEN_CLIENT_URLS=$SCHEME://10.0.0.$n:2379,$SCHEME://127.0.0.$n:2379 \
            ETCD_ADVERTISE_CLIENT_URLS=$SCHEME://10.0.0.$n:2379 \
            ETCD_{LISTEN,INITIAL_ADVERTISE}_PEER_URLS=$SCHEME://10.0.0.$n:2380 \
            ETCD_INITIAL_CLUSTER="$members" "$@" >m$n/default/etcd
        on m$n 'systemctl start --no-block etcd'
    done
    name_endpoints
    settle
    etcdtool move-leader m1
    etcdtool put shop/currency EUR
    [[ ! -d tls ]] || { etcdtool user add root:secret && etcdtool auth enable --yes && touch auth && export ETCDTOOL_USER=root:secret; }
}

# Waits until each member has applied all writes, and has saved them in its database.
settle() {
    for machine in m?; do
        n=${machine#m}
        until etcdtool get shop/currency --endpoints $SCHEME://10.0.0.$n:2379; do sleep 0.1; done
        etcdtool snapshot save /dev/null --endpoints $SCHEME://10.0.0.$n:2379
    done
}

crash() { # MACHINE...
    for machine; do kill -KILL "$(<"$machine/pid")" && flock "$machine/pid" true; done
}
