# Grades a class in eight jobs of GitLab CI. Put it as .gitlab-ci.yml into a project that has the workbench among its
# packages, and the class export under submissions/. The last job has the report, and GitLab shows what failed.
default:
  image: node:24-slim

stages:
  - grade
  - report

grade:
  stage: grade
  parallel: 8
  timeout: 1 hour
  script:
    - npm ci
    - npx workbench class submissions --shard $CI_NODE_INDEX/$CI_NODE_TOTAL --report out/$CI_NODE_INDEX
  artifacts:
    paths:
      - out

report:
  stage: report
  script:
    - npm ci
    - npx workbench class merge out/* --report report
  artifacts:
    paths:
      - report
    reports:
      junit: report/junit.xml
