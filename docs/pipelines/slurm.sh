#!/bin/sh
# Grades a class as a Slurm job array, and then merges the shards into report/. Run it in a folder that all nodes share:
#
#   SHARDS=100 sh slurm.sh submissions --task 1.1 1.2 --seed "$MY_SEED"
#
# The arguments go to `workbench class`. Every node needs Node.js 26, Go 1.27, `workbench` on the PATH, bubblewrap 0.8 or later,
# and unprivileged user namespaces. Set SBATCH_PARTITION and SBATCH_ACCOUNT if your cluster requires them.
set -eu
shards=${SHARDS:-8}
mkdir -p logs

# A requeued job resumes from its saved results. A submission may use 2 GB, and the workbench needs some memory too.
array=$(
  sbatch --parsable --job-name=grade --array="1-$shards" --requeue \
    --cpus-per-task="${CPUS:-2}" --mem-per-cpu=3G --time=4:00:00 \
    --output=logs/grade-%a.log --open-mode=append /dev/stdin "$shards" "$@" <<'JOB'
#!/bin/sh
shards=$1
shift
exec workbench class "$@" --jobs "$SLURM_CPUS_PER_TASK" \
  --shard "$SLURM_ARRAY_TASK_ID/$shards" --report "shards-$shards/$SLURM_ARRAY_TASK_ID"
JOB
)
# On a federation, sbatch appends the name of the cluster.
array=${array%%;*}
echo "Submitted job array $array"

# If a shard fails, Slurm cancels the merge. Read the shard's log, and run this script again to resume.
sbatch --job-name=merge --dependency="afterok:$array" --kill-on-invalid-dep=yes --mem=2G --time=2:00:00 \
  --output=logs/merge.log --wrap="workbench class merge shards-$shards/* --report report"
