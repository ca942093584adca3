# Grades untrusted code in eight pods with no network, a read-only root filesystem and resource limits. Requires the
# image from ./Dockerfile and a ReadWriteMany volume claim named "class", with the class export in submissions/.
# Needs at least Kubernetes 1.33, which enables hostUsers and procMount by default, Linux 6.3, and containerd 2.0 or CRI-O.
# ../teaching.md explains the settings that bubblewrap needs. Set TASKS and the image below, then:
#
#   kubectl create secret generic grading --from-literal=seed="$MY_SEED"
#   kubectl apply --filename kubernetes.yaml
#
# When the job completes, merge the shards on a machine that has the volume:
#
#   npx workbench class merge out/* --report report
apiVersion: batch/v1
kind: Job
metadata:
  name: grade-class
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  backoffLimitPerIndex: 3
  template:
    metadata:
      labels:
        app: grade-class
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      # Bubblewrap needs this, the two unconfined profiles, and procMount.
      hostUsers: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        seccompProfile:
          type: Unconfined
        appArmorProfile:
          type: Unconfined
      containers:
        - name: workbench
          image: workbench
          workingDir: /class
          command: [sh, -c]
          # A replacement pod resumes from the saved results.
          args:
            - |
              exec workbench class submissions --task $TASKS --seed "$SEED" --jobs 2 \
                --shard "$((JOB_COMPLETION_INDEX + 1))/8" --report "out/$JOB_COMPLETION_INDEX"
          env:
            - name: TASKS
              value: "1.1"
            - name: SEED
              valueFrom:
                secretKeyRef:
                  name: grading
                  key: seed
          securityContext:
            procMount: Unmasked
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            requests:
              cpu: "1"
              memory: 1Gi
            limits:
              cpu: "2"
              memory: 6Gi
          volumeMounts:
            - name: class
              mountPath: /class/submissions
              subPath: submissions
              readOnly: true
            - name: class
              mountPath: /class/out
              subPath: out
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir: {}
        - name: class
          persistentVolumeClaim:
            claimName: class
---
# A policy with no rules denies all ingress and egress.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: grade-class
spec:
  podSelector:
    matchLabels:
      app: grade-class
  policyTypes: [Ingress, Egress]
