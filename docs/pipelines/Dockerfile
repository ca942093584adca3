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
# The image has no Go toolchain, so add Go 1.27 or later if your learners submit Go. Without a network, their modules must be vendored,
# or already verified in a writable GOCACHE.
FROM node:26-bookworm-slim
RUN apt-get update && apt-get install -y --no-install-recommends bubblewrap && rm -rf /var/lib/apt/lists/*
COPY gossip-workbench-*.tgz /tmp/workbench.tgz
RUN npm install --global /tmp/workbench.tgz && rm /tmp/workbench.tgz
USER node
WORKDIR /class
ENTRYPOINT ["workbench"]
