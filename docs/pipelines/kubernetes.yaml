# Grades a class in eight pods, for programs of strangers: no network, a disk that can only be read, limits. Needs the image
# of the Dockerfile beside it, and a volume claim "class" that several pods can mount, with the class export under
# submissions/. When all are done, this makes one report of what is in out/:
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
          # A pod that is started again goes on where the one before it was.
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
# No rules: nothing comes in, and nothing goes out.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: grade-class
spec:
  podSelector:
    matchLabels:
      app: grade-class
  policyTypes: [Ingress, Egress]
