# The workbench in a container, for programs of strangers. `npm pack` in a clone of the workbench makes the package; then
#
#   docker build --tag workbench --file docs/pipelines/Dockerfile .
#   docker run --rm --network none --read-only --tmpfs /tmp --cap-drop ALL --security-opt no-new-privileges \
#     --memory 4g --cpus 2 --pids-limit 200 --user "$(id -u)" \
#     --volume "$PWD/submissions:/class/submissions:ro" --volume "$PWD/out:/class/out" \
#     workbench class submissions --report out
#
# grades a class without a network, on a disk that can only be read, but for the folder of the report.
FROM node:24-slim
COPY gossip-workbench-*.tgz /tmp/workbench.tgz
RUN npm install --global /tmp/workbench.tgz && rm /tmp/workbench.tgz
USER node
WORKDIR /class
ENTRYPOINT ["workbench"]
