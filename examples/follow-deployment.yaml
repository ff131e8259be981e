# Backs up a kubeadm cluster continuously.
# Replace VERSION and PUBLIC_KEY, and put the AWS_* variables into the Secret etcd-backup.
# Replace MEMBER1 to MEMBER3 by the addresses of all control plane nodes, so that backups continue while a member is down.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: etcd-follow
  namespace: kube-system
spec:
  replicas: 1
  # Two pods on one node cannot both listen on the port.
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: etcd-follow}
  template:
    metadata:
      labels: {app: etcd-follow}
    spec:
      hostNetwork: true
      nodeSelector:
        node-role.kubernetes.io/control-plane: ""
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
      containers:
        - name: follow
          image: etcdtool:VERSION
          args:
            - backup
            - follow
            - s3://backups/etcd
            - --compress
            - --encrypt-to=PUBLIC_KEY
            - --keep-hourly=24
            - --keep-daily=7
            - --metrics-addr=127.0.0.1:9379
          livenessProbe:
            httpGet: {host: 127.0.0.1, port: 9379, path: /livez}
            timeoutSeconds: 15
            failureThreshold: 8
          envFrom:
            - secretRef: {name: etcd-backup}
          env:
            - {name: ETCDTOOL_ENDPOINTS, value: "https://MEMBER1:2379,https://MEMBER2:2379,https://MEMBER3:2379"}
            - {name: ETCDTOOL_CACERT, value: /pki/ca.crt}
            - {name: ETCDTOOL_CERT, value: /pki/client.crt}
            - {name: ETCDTOOL_KEY, value: /pki/client.key}
          securityContext:
            runAsUser: 0
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            # Not the whole directory, which has the key of the authority.
            - {name: pki, mountPath: /pki/ca.crt, subPath: ca.crt, readOnly: true}
            - {name: pki, mountPath: /pki/client.crt, subPath: healthcheck-client.crt, readOnly: true}
            - {name: pki, mountPath: /pki/client.key, subPath: healthcheck-client.key, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: pki, hostPath: {path: /etc/kubernetes/pki/etcd}}
