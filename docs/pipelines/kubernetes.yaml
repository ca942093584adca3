# Grades untrusted code in eight pods with no network, a read-only root filesystem and resource limits. Requires the
# image from ./Dockerfile and a ReadWriteMany volume claim named "class", with the class export in submissions/.
# A pod protects the cluster, but not the learners in it from each other; see ../security.md.
# When the job completes, merge the shards in out/:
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
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: workbench
          image: workbench
          workingDir: /class
          command: [sh, -c]
          # A replacement pod resumes from the saved results.
          args:
            - workbench class submissions --shard $((JOB_COMPLETION_INDEX + 1))/8 --report out/$JOB_COMPLETION_INDEX
          securityContext:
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
              memory: 4Gi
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
