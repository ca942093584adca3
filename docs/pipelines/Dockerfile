# An image for grading a class. Run `npm pack` in a clone of the workbench, then:
#
#   docker build --tag workbench --file docs/pipelines/Dockerfile .
#   mkdir -p out   # otherwise Docker creates it as root, and the container can't write to it
#   docker run --rm --network none --read-only --tmpfs /tmp --cap-drop ALL --memory 6g --user "$(id -u)" \
#     --security-opt seccomp=unconfined --security-opt apparmor=unconfined --security-opt systempaths=unconfined \
#     --volume "$PWD/submissions:/class/submissions:ro" --volume "$PWD/out:/class/out" \
#     workbench class submissions --jobs 2 --report out
#
# The three security options let bubblewrap create namespaces and mount /proc. See ../teaching.md.
# The image has Go and Maelstrom's library. Without a network, learners must vendor any other module.
FROM node:26-bookworm-slim
RUN apt-get update && apt-get install -y --no-install-recommends bubblewrap && rm -rf /var/lib/apt/lists/*
COPY --from=golang:1.27-bookworm /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY --from=golang:1.27-bookworm /usr/local/go /usr/local/go
ENV PATH=/opt/bin:/usr/local/go/bin:$PATH HOME=/tmp GOCACHE=/tmp/go-cache
COPY gossip-workbench-*.tgz /tmp/workbench.tgz
RUN npm install --global /tmp/workbench.tgz \
 && GOMODCACHE=/opt/go-cache/gossip-workbench-modules go -C "$(npm root --global)/gossip-workbench/exercises/go" mod download \
 && rm -rf /tmp/* /tmp/.[!.]*
# Go's cache must be writable, and only /tmp is.
RUN mkdir /opt/bin && printf '#!/bin/sh\ncp -rn /opt/go-cache /tmp/\nexec gossip-workbench "$@"\n' > /opt/bin/workbench \
 && chmod +x /opt/bin/workbench
USER node
WORKDIR /class
ENTRYPOINT ["workbench"]
