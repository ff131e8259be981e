# The container image of `make packages`, which prepares the files: a static program for each architecture, CA certificates, and
# root/, which has the licences and an empty tmp. A backup is downloaded and unpacked in /tmp. Without a shell, only a copy can create
# a directory that all users may write.
FROM scratch
ARG TARGETARCH
COPY $TARGETARCH/etcdtool /usr/bin/
COPY ca-certificates.crt /etc/ssl/certs/
COPY root/ /
ENV PATH=/usr/bin
USER 65532:65532
ENTRYPOINT ["etcdtool"]
