# shellcheck shell=bash
# Sourced by the scenarios with Kubernetes: goes to a temporary folder, starts etcd, and has functions for the other programs.
#
# They need kube-apiserver, kube-controller-manager, kubectl, jq and openssl, which `make servers` installs, and four free ports
# from FIRST_PORT on. tests/cli/kube/control_plane.rs runs them.

etcd=$(find -L "$PWD/target/etcd" -name etcd -type f 2>/dev/null | sort -V | tail -n 1)
export PATH=$PWD/target/debug:$PWD/target/tools/kubernetes/bin:${etcd%/etcd}:$PATH

run=$(mktemp -d)
declare -A pids
trap 'stop "${!pids[@]}"; rm -rf "$run"' EXIT
cd "$run" || exit
port=${FIRST_PORT:-$((20000 + RANDOM % 10000))}
export KUBECONFIG=$run/kubeconfig ETCDTOOL_ENDPOINTS=http://127.0.0.1:$port HOME=$run XDG_CONFIG_HOME=$run

start() { # PROGRAM FLAG...: starts it in the background
    "$@" >"$1.log" 2>&1 &
    pids[$1]=$!
}
stop() { # PROGRAM...
    for program; do
        { kill -KILL "${pids[$program]}" && wait "${pids[$program]}"; } 2>/dev/null || true
        unset "pids[$program]"
    done
}
wait_for() { # COMMAND...: until it succeeds, at most two minutes
    local end=$((SECONDS + 120))
    until "$@" >last.log 2>&1; do
        ((SECONDS < end)) || { echo "timeout: $*" >&2; tail -n 5 ./*.log >&2; exit 1; }
        sleep 0.2
    done
}
start_api_server() { # FLAG...: with the file encryption.yaml
    start kube-apiserver --etcd-servers "$ETCDTOOL_ENDPOINTS" --bind-address 127.0.0.1 --advertise-address 127.0.0.1 \
        --secure-port $((port + 2)) --cert-dir certs --endpoint-reconciler-type none --service-cluster-ip-range 10.0.0.0/24 \
        --service-account-issuer https://kubernetes.default.svc --service-account-key-file sa.key \
        --service-account-signing-key-file sa.key --token-auth-file tokens.csv --authorization-mode RBAC \
        --encryption-provider-config encryption.yaml "$@"
}

openssl genrsa -out sa.key 2048 2>/dev/null
echo 'token,admin,admin,"system:masters"' >tokens.csv
cat >kubeconfig <<END
{apiVersion: v1, kind: Config, current-context: test,
 clusters: [{name: test, cluster: {server: "https://127.0.0.1:$((port + 2))", certificate-authority: certs/apiserver.crt}}],
 users: [{name: admin, user: {token: token}}], contexts: [{name: test, context: {cluster: test, user: admin}}]}
END
start etcd --data-dir data --unsafe-no-fsync --listen-client-urls "$ETCDTOOL_ENDPOINTS" \
    --advertise-client-urls "$ETCDTOOL_ENDPOINTS" --listen-peer-urls "http://127.0.0.1:$((port + 1))" \
    --initial-advertise-peer-urls "http://127.0.0.1:$((port + 1))" --initial-cluster "default=http://127.0.0.1:$((port + 1))"
wait_for etcdtool endpoint health
