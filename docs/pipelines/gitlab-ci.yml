# Grades a class in eight parallel jobs. Save this as .gitlab-ci.yml in a project that depends on the workbench and has
# the class export in submissions/. The last job uploads the report, and GitLab displays its JUnit results.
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
