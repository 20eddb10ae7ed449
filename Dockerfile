# An image with the program alone. docs/operations/containers.md says how to run a node with it.

# deploy/publish.sh replaces this stage with a directory of the same layout.
FROM golang:1.26 AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
RUN CGO_ENABLED=0 go build -trimpath -pgo=deploy/quorate.pgo -ldflags '-s -w' -o /out/usr/local/bin/quorate ./cmd/quorate \
 && mkdir -p /out/etc/quorate /out/tmp /out/var/lib/quorate \
 && chmod 700 /out/var/lib/quorate

FROM scratch
COPY --from=build --chown=10001:10001 /out/ /
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
USER 10001:10001
ENV HOME=/var/lib/quorate
VOLUME /var/lib/quorate
EXPOSE 7400/tcp 7400/udp 7401/tcp 7402/tcp 7402/udp
ENTRYPOINT ["quorate"]
CMD ["serve"]
