# Uploads an encrypted backup of a kubeadm cluster every hour.
# Replace VERSION and PUBLIC_KEY, and put the AWS_* variables into the Secret etcd-backup.
# Replace MEMBER1 to MEMBER3 by the addresses of all control plane nodes, so that backups continue while a member is down.
# For a directory instead of a bucket, mount a volume that all control plane nodes reach, or a hostPath of one
# node that is selected by kubernetes.io/hostname.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: etcd-backup
  namespace: kube-system
spec:
  schedule: "0 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          hostNetwork: true
          nodeSelector:
            node-role.kubernetes.io/control-plane: ""
          tolerations:
            - key: node-role.kubernetes.io/control-plane
              effect: NoSchedule
          containers:
            - name: backup
              image: etcdtool:VERSION
              args:
                - backup
                - create
                - s3://backups/etcd
                - --compress
                - --encrypt-to=PUBLIC_KEY
                - --keep-hourly=24
                - --keep-daily=7
                - --keep-weekly=4
              envFrom:
                - secretRef:
                    name: etcd-backup
              env:
                - name: ETCDTOOL_ENDPOINTS
                  value: https://MEMBER1:2379,https://MEMBER2:2379,https://MEMBER3:2379
                - name: ETCDTOOL_CACERT
                  value: /etc/kubernetes/pki/etcd/ca.crt
                - name: ETCDTOOL_CERT
                  value: /etc/kubernetes/pki/etcd/healthcheck-client.crt
                - name: ETCDTOOL_KEY
                  value: /etc/kubernetes/pki/etcd/healthcheck-client.key
              securityContext:
                runAsUser: 0
              volumeMounts:
                - name: tmp
                  mountPath: /tmp
                # Not the whole directory, which has the key of the authority.
                - name: pki
                  mountPath: /etc/kubernetes/pki/etcd/ca.crt
                  subPath: ca.crt
                  readOnly: true
                - name: pki
                  mountPath: /etc/kubernetes/pki/etcd/healthcheck-client.crt
                  subPath: healthcheck-client.crt
                  readOnly: true
                - name: pki
                  mountPath: /etc/kubernetes/pki/etcd/healthcheck-client.key
                  subPath: healthcheck-client.key
                  readOnly: true
          volumes:
            - name: tmp
              emptyDir: {}
            - name: pki
              hostPath:
                path: /etc/kubernetes/pki/etcd
